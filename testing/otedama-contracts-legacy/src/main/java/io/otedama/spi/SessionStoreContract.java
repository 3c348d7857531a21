package io.otedama.spi;

/** The former name of {@link io.otedama.contract.SessionStoreContract}, which new tests should use. */
public abstract class SessionStoreContract extends io.otedama.contract.SessionStoreContract {}
