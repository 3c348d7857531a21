package io.otedama.pool.backup;

import io.otedama.error.ConfigurationException;
import io.otedama.error.JournalException;
import io.otedama.error.PoolException;
import io.otedama.internal.Log;
import io.otedama.pool.input.Problems;
import io.otedama.pool.settings.BackupSettings;
import io.otedama.pool.settings.CustomStores;
import io.otedama.pool.settings.PoolSettings;
import io.otedama.spi.LedgerStore;
import io.otedama.spi.ShareJournal;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Objects;

/** Restores the continuous backup of an embedded pool, whose journal and target may be objects of its application. */
public final class EmbeddedRestore {
    private static final Log LOG = Log.of(EmbeddedRestore.class);

    private EmbeddedRestore() {}

    /** Implements {@code OtedamaBuilder.restore}, and returns the time of the backup's last record. */
    public static Instant run(PoolSettings settings) {
        BackupSettings backup = settings.backup();
        if (!backup.hasTarget()) {
            throw new ConfigurationException("backup", "is missing", "Name the backup to restore with backup(...)");
        }
        try (BackupStore store = new BackupStore(backup.openTarget(), backup.keyBytes())) {
            return restore(
                    store,
                    Objects.requireNonNull(settings.data()),
                    settings.custom().stores());
        } catch (DamagedObjectException e) {
            throw new JournalException(
                    "the backup in " + backup.location() + " cannot be restored: " + e.getMessage()
                            + ". Check backup.key, or put the object back",
                    e);
        } catch (IOException e) {
            throw new PoolException(
                    "the restore failed: " + BackupStore.explain(e) + ". Fix that and call restore() again", e);
        } catch (ConfigurationException e) {
            throw Problems.renamed(e, key -> key.equals("--data") ? "data" : key);
        }
    }

    private static Instant restore(BackupStore store, Path data, CustomStores custom) throws IOException {
        if (!store.hasBackup()) {
            throw new ConfigurationException(
                    "backup.to", "there is no backup in " + store.location(), "Name the target that the pool has used");
        }
        ShareJournal journal = custom.journal();
        LedgerStore snapshots = custom.ledger();
        long end = journal == null ? 0 : journal.durableSequence();
        if (snapshots != null && snapshots.sequences().stream().anyMatch(sequence -> sequence > end)) {
            throw new ConfigurationException(
                    "ledgerStore",
                    "has snapshots of the lost journal, which may be newer than the backup",
                    "Pass an empty store. The pool computes its snapshots again");
        }
        BackupRestore restore = new BackupRestore(store, data, last -> sequence -> {}, LOG::warn);
        BackupRestore.Result result = journal == null ? restore.run(false) : restore.runInto(journal);
        BackupAge age = BackupAge.of(result.lastMillis());
        LOG.info(
                "Restored the backup in {} up to record {}; {}",
                store.location(),
                result.copied().records(),
                age.describe());
        if (age.isStale() && end <= result.copied().records()) {
            LOG.warn("The pool will start as an old copy, because {}. {}", age.describe(), BackupAge.ADVICE);
        }
        return age.lastRecord();
    }
}
