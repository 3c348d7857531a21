package io.otedama.spi;

/** The former name of {@link io.otedama.contract.CoinbaseSplitSourceContract}, which new tests should use. */
public abstract class CoinbaseSplitSourceContract extends io.otedama.contract.CoinbaseSplitSourceContract {}
