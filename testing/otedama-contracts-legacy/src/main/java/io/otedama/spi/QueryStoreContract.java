package io.otedama.spi;

/** The former name of {@link io.otedama.contract.QueryStoreContract}, which new tests should use. */
public abstract class QueryStoreContract extends io.otedama.contract.QueryStoreContract {}
