package io.otedama.plugin;

/** The former name of {@link io.otedama.contract.MetricsPluginContract}, which new tests should use. */
public abstract class MetricsPluginContract extends io.otedama.contract.MetricsPluginContract {}
