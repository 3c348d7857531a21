package io.otedama.spi;

/** The former name of {@link io.otedama.contract.LedgerStoreContract}, which new tests should use. */
public abstract class LedgerStoreContract extends io.otedama.contract.LedgerStoreContract {}
