package io.otedama.coin;

import io.otedama.accounting.Accounting;
import io.otedama.error.ConfigurationException;
import io.otedama.error.ErrorHandler;
import io.otedama.pipeline.BooksGate;
import io.otedama.spi.FundsRecord;
import io.otedama.spi.JournalBackup;
import io.otedama.spi.PoolClock;
import java.util.concurrent.CompletableFuture;

/**
 * Starts the continuous backup for one writer of a journal: a pool, a cluster's leader or a command. The journal records its
 * target, so that a backup cannot be left out by accident.
 */
public final class BackupSession {
    private final JournalBackup backup;
    private final boolean isLocationNew;
    private final CompletableFuture<?> claimed;

    private BackupSession(JournalBackup backup, boolean isLocationNew, CompletableFuture<?> claimed) {
        this.backup = backup;
        this.isLocationNew = isLocationNew;
        this.claimed = claimed;
    }

    /**
     * Call this before anything is written.
     *
     * @param ledger the primary coin's ledger at the journal's end
     * @param canRecord whether the format of the records to come can name a target
     * @throws ConfigurationException if the settings lack the journal's backup, or the journal is out of date
     */
    public static BackupSession start(JournalBackup backup, Accounting ledger, boolean canRecord, ErrorHandler errors) {
        String recorded = ledger.registry().backupStatus().location();
        String configured = backup.location();
        if (configured.isEmpty() && JournalBackup.isTarget(recorded)) {
            throw new ConfigurationException(
                    "backup",
                    "is missing, but this ledger is backed up to " + recorded,
                    "Use the pool's settings, with backup.to. To continue without a backup, set backup: none");
        }
        if (!canRecord && JournalBackup.isTarget(configured)) {
            throw new ConfigurationException(
                    "backup",
                    "is not supported by the format of this journal yet",
                    "Start the pool once with this version. In a cluster, upgrade and start every node before you add it");
        }
        boolean isKnown = configured.equals(recorded);
        return new BackupSession(backup, canRecord && !isKnown && !configured.isEmpty(), backup.start(isKnown, errors));
    }

    /**
     * Journals the target once it is claimed. Any earlier, and a target that was down at its first use would count as emptied
     * ever after. The pipeline must be running.
     */
    public void recordTarget(BooksGate gate, PoolClock clock) {
        if (isLocationNew) {
            var unused = claimed.thenCompose(
                            done -> gate.publish(FundsRecord.backupTarget(clock.epochMillis(), backup.location())))
                    .thenRun(() -> {
                        var unusedUpload = backup.backUp();
                    });
        }
    }
}
