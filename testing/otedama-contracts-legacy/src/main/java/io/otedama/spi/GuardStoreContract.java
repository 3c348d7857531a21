package io.otedama.spi;

/** The former name of {@link io.otedama.contract.GuardStoreContract}, which new tests should use. */
public abstract class GuardStoreContract extends io.otedama.contract.GuardStoreContract {}
