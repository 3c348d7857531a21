package io.otedama.spi;

/** The former name of {@link io.otedama.contract.MetricsSinkContract}, which new tests should use. */
public abstract class MetricsSinkContract extends io.otedama.contract.MetricsSinkContract {}
