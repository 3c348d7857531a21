package io.otedama.spi;

/** The former name of {@link io.otedama.contract.RegionTransportContract}, which new tests should use. */
public abstract class RegionTransportContract extends io.otedama.contract.RegionTransportContract {}
