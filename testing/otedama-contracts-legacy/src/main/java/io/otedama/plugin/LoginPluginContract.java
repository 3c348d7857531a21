package io.otedama.plugin;

/** The former name of {@link io.otedama.contract.LoginPluginContract}, which new tests should use. */
public abstract class LoginPluginContract extends io.otedama.contract.LoginPluginContract {}
