package io.otedama.pool.run;

import io.otedama.chain.Network;
import io.otedama.pool.settings.PoolSettings;
import io.otedama.spi.ComponentHealth;
import org.jspecify.annotations.Nullable;

/** The health of a mainnet pool that keeps balances on one disk, and whose operator has not chosen that. */
final class MissingBackup {
    private MissingBackup() {}

    /** Returns null if there is nothing to report. */
    static @Nullable ComponentHealth health(PoolSettings settings, Network chain) {
        return settings.lacksBackup() && !chain.test()
                ? ComponentHealth.degraded("backup", "the miners' balances are not backed up continuously")
                        .because(
                                "BACKUP_NOT_CONFIGURED",
                                "the ledger has no continuous backup",
                                "Set backup.to to a directory on another disk or an S3 bucket, or accept the risk with"
                                        + " backup: none.")
                : null;
    }
}
