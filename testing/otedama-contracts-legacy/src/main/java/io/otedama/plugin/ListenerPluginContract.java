package io.otedama.plugin;

/** The former name of {@link io.otedama.contract.ListenerPluginContract}, which new tests should use. */
public abstract class ListenerPluginContract extends io.otedama.contract.ListenerPluginContract {}
