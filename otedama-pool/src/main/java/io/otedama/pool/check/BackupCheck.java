package io.otedama.pool.check;

import io.otedama.OfflineLedger;
import io.otedama.error.JournalException;
import io.otedama.pool.backup.BackupStore;
import io.otedama.pool.backup.DamagedObjectException;
import io.otedama.pool.backup.OutOfDate;
import io.otedama.pool.backup.TargetProbe;
import io.otedama.pool.input.Problems;
import io.otedama.pool.settings.BackupSettings;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.pool.settings.PoolSettings;
import io.otedama.spi.JournalBackup;
import io.otedama.spi.LedgerStore;
import io.otedama.spi.StorePosition;
import io.otedama.storage.journal.JournalReader;
import io.otedama.storage.snapshot.FileLedgerStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/** Checks the settings of the continuous backup against the journal and the target. */
record BackupCheck(PoolSettings settings, Problems problems, Problems hints) {
    private static final String TO = "backup.to";

    /** Finds what would keep the pool from starting, without contacting the target. */
    void checkSettings() {
        Path data = settings.data();
        if (data == null || settings.backup().isSet()) {
            return;
        }
        String recorded = recordedLocation(data);
        if (JournalBackup.isTarget(recorded)) {
            problems.add(
                    "backup",
                    "is missing, but this ledger is backed up to " + recorded,
                    "Set backup.to again. To continue without a backup, set backup: none");
        } else if (settings.lacksBackup()) {
            hints.add(
                    "backup",
                    "is missing, so a failed disk would lose the miners' balances",
                    "Set backup.to to a directory on another disk or an S3 bucket, or accept that with backup: none");
        }
    }

    private static String recordedLocation(Path data) {
        try {
            if (!JournalReader.hasRecords(DataDirectory.JOURNAL.in(data))) {
                return "";
            }
            try (JournalReader journal = JournalReader.open(DataDirectory.JOURNAL.in(data));
                    LedgerStore snapshots = FileLedgerStore.open(DataDirectory.SNAPSHOTS.in(data))) {
                return OfflineLedger.latest(journal, snapshots, sequence -> {}, note -> {})
                        .backupLocation();
            }
        } catch (RuntimeException e) {
            return ""; // JournalCheck reports a ledger that cannot be replayed.
        }
    }

    /**
     * Tests that the target can be written, and that its backup is this ledger's.
     *
     * @param outages receives a target that cannot be used now
     * @param lines receives the result for scripts
     */
    void checkTarget(Problems outages, Consumer<String> lines) {
        withTarget(outages, (store, data) -> {
            TargetProbe.requireUsable(store);
            if (!settings.backup().acceptsSameDevice() && store.sharesDeviceWith(data)) {
                hints.add(
                        TO,
                        "is on the same file system or disk as the data directory, so one failure would lose both",
                        "Mount or choose another disk, use S3, or accept that with backup.sameDevice: true");
            }
            compare(store, data, lines);
        });
    }

    /** Like {@link #checkTarget}, but writes nothing. */
    void readTarget(Problems outages) {
        withTarget(outages, (store, data) -> compare(store, data, line -> {}));
    }

    private interface TargetTest {
        void run(BackupStore store, Path data) throws IOException;
    }

    private void withTarget(Problems outages, TargetTest test) {
        BackupSettings backup = settings.backup();
        Path data = settings.data();
        if (data == null || !backup.hasTarget()) {
            return;
        }
        try (BackupStore store = BackupStore.forProbe(backup.openTarget(), backup.keyBytes())) {
            test.run(store, data);
        } catch (DamagedObjectException e) {
            problems.add(
                    TO,
                    String.valueOf(e.getMessage()),
                    "Set the backup.key that it was made with, or name an empty target");
        } catch (IOException e) {
            outages.add(
                    TO,
                    "cannot be used: " + BackupStore.explain(e),
                    "Payouts wait until it can, and a pool without a ledger does not start until it can be read");
        }
    }

    private void compare(BackupStore store, Path data, Consumer<String> lines) throws IOException {
        Optional<StorePosition> last = TargetProbe.lastRecord(store);
        lines.accept("backup " + store.location() + " records="
                + last.map(StorePosition::sequence).orElse(0L));
        if (last.isPresent() && lacks(data, last.get())) {
            problems.add(
                    "data",
                    "is out of date, or is another pool's: it lacks the last record of the backup",
                    OutOfDate.remedy(data));
        }
    }

    private boolean lacks(Path data, StorePosition record) {
        boolean isStandalone = settings.replica() == null;
        try (JournalReader journal = JournalReader.open(DataDirectory.JOURNAL.in(data))) {
            // A cluster node may still get the record from the leader.
            boolean mustHaveIt = isStandalone
                    || (journal.isLive()
                            && record.sequence() >= journal.firstSequence()
                            && record.sequence() <= journal.lastSequence());
            return mustHaveIt && !TargetProbe.isIn(journal, record);
        } catch (JournalException e) {
            return isStandalone;
        }
    }
}
