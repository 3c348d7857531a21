package io.otedama.pool.signer.acceptance;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs a parameterised test with {@code bitcoind} and with {@code litecoind}; its parameter is the coin. */
@Retention(RetentionPolicy.RUNTIME)
@ValueSource(strings = {"bitcoin", "litecoin"})
@interface OnBothDaemons {}
