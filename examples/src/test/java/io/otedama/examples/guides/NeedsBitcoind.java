package io.otedama.examples.guides;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.condition.EnabledIf;

/** Skips a guide without a working {@code bitcoind}, even in CI, which takes it from Debian's unstable suite. */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@EnabledIf(
        value = "io.otedama.examples.guides.Daemon#hasBitcoind",
        disabledReason = "OTEDAMA_BITCOIND names no bitcoind that runs on this host")
@interface NeedsBitcoind {}
