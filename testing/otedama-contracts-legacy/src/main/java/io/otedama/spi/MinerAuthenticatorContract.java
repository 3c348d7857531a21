package io.otedama.spi;

/** The former name of {@link io.otedama.contract.MinerAuthenticatorContract}, which new tests should use. */
public abstract class MinerAuthenticatorContract extends io.otedama.contract.MinerAuthenticatorContract {}
