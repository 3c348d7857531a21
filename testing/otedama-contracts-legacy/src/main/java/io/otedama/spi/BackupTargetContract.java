package io.otedama.spi;

/** The former name of {@link io.otedama.contract.BackupTargetContract}, which new tests should use. */
public abstract class BackupTargetContract extends io.otedama.contract.BackupTargetContract {}
