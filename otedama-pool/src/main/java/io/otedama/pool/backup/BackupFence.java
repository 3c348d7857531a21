package io.otedama.pool.backup;

import static io.otedama.operation.Operation.REPLICA_JOIN;

import io.otedama.OfflineLedger;
import io.otedama.coin.BackupGap;
import io.otedama.error.ConfigurationException;
import io.otedama.error.PoolException;
import io.otedama.internal.Log;
import io.otedama.internal.Threads;
import io.otedama.operation.Operation;
import io.otedama.pool.settings.BackupSettings;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.spi.FundsRecord;
import io.otedama.spi.JournalBackup;
import io.otedama.spi.LedgerStore;
import io.otedama.spi.ShareJournal;
import io.otedama.spi.StorePosition;
import io.otedama.storage.journal.BackedUpMark;
import io.otedama.storage.journal.FileJournal;
import io.otedama.storage.snapshot.FileLedgerStore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Takes a cluster's continuous backup over for one of its nodes, and so ends the payments of all others. Not thread-safe.
 *
 * <p>No money leaves before its record is in the backup, so a journal that has caught up with the log knows every payment. A higher
 * claim stops the running leader, but the next one would simply claim again. The log is therefore continued with a record that
 * the cluster does not have, which makes each of its journals out of date. That record is the one that notes a restore, so the
 * next start also searches the chain and the wallet for what the journal lacks.
 */
public final class BackupFence implements AutoCloseable {
    private static final Log LOG = Log.of(BackupFence.class);

    private final BackupStore store;
    private final Duration interval;
    private final FileJournal journal;
    private final Path data;

    /** Other nodes have shown that they can continue the pool. */
    public static final class AliveException extends PoolException {
        private static final long serialVersionUID = 1L;

        public AliveException(String message, @Nullable Throwable cause) {
            super(message, cause);
        }
    }

    public BackupFence(BackupSettings settings, FileJournal journal, Path data) {
        this(new BackupStore(settings.openTarget(), settings.keyBytes()), settings.interval(), journal, data);
    }

    BackupFence(BackupStore store, Duration interval, FileJournal journal, Path data) {
        this.store = store;
        this.interval = interval;
        this.journal = journal;
        this.data = data;
    }

    /**
     * Checks that a follower reaches the target to which its leader backs up, if there is one.
     *
     * @param writes whether to test writing too
     * @throws ConfigurationException if it does not
     */
    public static void requireTarget(BackupSettings settings, FileJournal journal, Path data, boolean writes) {
        if (!settings.hasTarget()) {
            return;
        }
        BackupStore probed = BackupStore.forProbe(settings.openTarget(), settings.keyBytes());
        try (BackupFence fence = new BackupFence(probed, settings.interval(), journal, data)) {
            var unused = fence.lastObject(); // First, so that nothing is written to the mount point of a missing disk.
            if (writes) {
                fence.requireWritable();
            }
        } catch (IOException e) {
            throw new ConfigurationException(
                    "backup.to",
                    settings.location() + " cannot be used: " + BackupStore.explain(e),
                    "Give this node access to the target that the leader uses");
        }
    }

    /** Stores and deletes a few objects that are no part of the backup. */
    public void requireWritable() throws IOException {
        TargetProbe.requireUsable(store);
    }

    /** Returns whether the target has no part of a backup. */
    public boolean isTargetEmpty() throws IOException {
        return !store.hasBackup();
    }

    /**
     * Checks, without changing anything, that {@link #raise} would fence the cluster. It takes one upload interval.
     *
     * @throws IOException if the target is unusable, or is not the one for which the cluster's payments wait
     * @throws PoolException if a pool is still uploading, or the backup does not continue this journal
     */
    public void check() throws IOException {
        long startNs = System.nanoTime();
        LogName end = end();
        Duration requestTime = Duration.ofNanos(System.nanoTime() - startNs);
        try (LedgerStore snapshots = FileLedgerStore.open(DataDirectory.SNAPSHOTS.in(data))) {
            String recorded = OfflineLedger.latest(journal, snapshots, sequence -> {}, note -> {})
                    .backupLocation();
            if (!recorded.equals(store.location())) {
                throw new IOException("the journal names " + (JournalBackup.isTarget(recorded) ? recorded : "no target")
                        + " instead");
            }
        }
        try {
            new WriterWatch(store, interval, true).awaitSilence(end, requestTime.multipliedBy(2));
        } catch (ConfigurationException e) {
            throw new AliveException(
                    "the cluster is alive: a pool is still backing up to " + store.location()
                            + ". Repair the network between the nodes, or stop that pool first",
                    e);
        }
        var unused = missingObjects();
    }

    /**
     * Fetches the records and keys that only the backup has, and fences the other nodes. The journal must have no other writer, and can never
     * follow that cluster again. After a failure or a kill, this may be repeated.
     *
     * @return the last record before the one that notes the takeover
     * @throws PoolException if another writer was faster
     */
    public long raise() throws IOException {
        catchUp();
        fetchKeys(); // Before the upload, which makes this node's keys those of the backup.
        long last = journal.durableSequence();
        try (LogWriter log = new LogWriter(store, journal, data)) {
            log.claim(true, new WriterWatch(store, interval, false));
            // Even after such a record, which may be that of another node's takeover.
            journal.append(FundsRecord.runCut(BackupGap.timeOf(journal, last)));
            journal.flush();
            var unused = log.upload(record -> {});
        }
        return last;
    }

    private void catchUp() throws IOException {
        List<LogName> missing = missingObjects();
        try (Prefetch<LogName, LogObject> objects = new Prefetch<>(missing, store::log)) {
            for (int i = 0; i < missing.size(); i++) {
                long last = journal.durableSequence();
                objects.next().forEachRecord(record -> {
                    if (record.sequence() > last) {
                        journal.append(record);
                    }
                });
                journal.flush();
            }
        }
    }

    /** Damage does not stop the takeover, because a pool with other keys still mines and pays. */
    private void fetchKeys() throws IOException {
        try {
            LogObject object = store.log(end());
            while (object.keyFiles() == null && object.previous() != null) {
                object = store.log(object.previous().name());
            }
            if (object.keyFiles() != null) {
                object.keyFiles().copyPinnedTo(data);
            }
        } catch (DamagedObjectException e) {
            LOG.warn(
                    "Cannot fetch the pool's *.key files, so this node keeps its own. If it has no copies, miners and peers"
                            + " that have pinned those keys need the new ones: {}",
                    e.getMessage());
        }
    }

    /** Returns the objects with records that the journal lacks, oldest first, having verified that they continue it. */
    private List<LogName> missingObjects() throws IOException {
        long last = journal.durableSequence();
        Deque<LogName> missing = new ArrayDeque<>();
        LogObject object = lastObject();
        List<StorePosition> shared = new ArrayList<>();
        while (object.last().sequence() > last) {
            missing.addFirst(object.name());
            object.forEachRecord(record -> {
                if (record.sequence() == last) {
                    shared.add(StorePosition.of(record));
                }
            });
            object = predecessor(object);
        }
        shared.add(object.last());
        if (!JournalPositions.contains(journal, shared.get(0))) {
            throw new PoolException(
                    "the backup in " + store.location() + " has another history than this journal, so the pool has"
                            + " continued elsewhere. Move this data directory away, and run " + REPLICA_JOIN.command()
                            + ". If that pool is lost too, move any files out of the data directory and run "
                            + Operation.RESTORE.command());
        }
        return List.copyOf(missing);
    }

    /** A mirror has the target's name and history, but may lack payments, and a fence in it stops nobody. */
    private LogObject lastObject() throws IOException {
        BackedUpMark mark = BackedUpMark.read(journal.disk()); // First, because a running leader advances both.
        LogObject object = store.log(end());
        long confirmed = mark.position().sequence();
        if (mark.location().equals(store.location())
                && confirmed > object.last().sequence()) {
            throw new IOException(
                    "it ends with record " + object.last().sequence() + ", but the cluster had backed up record "
                            + confirmed + ", so it is a copy of the target or has lost its end");
        }
        return object;
    }

    private LogObject predecessor(LogObject object) throws IOException {
        LogLink link = object.previous();
        try {
            LogObject previous = link == null ? null : store.log(link.name());
            if (previous == null || !previous.link().equals(link)) {
                throw new DamagedObjectException(object.name().objectName(), "does not continue the objects before it");
            }
            return previous;
        } catch (DamagedObjectException e) {
            throw new PoolException(
                    "the log in " + store.location() + " does not reach back to this journal's last record: "
                            + e.getMessage() + ". Move any files out of the data directory, and run "
                            + Operation.RESTORE.command() + " instead",
                    e);
        }
    }

    private LogName end() throws IOException {
        return store.logEnd().orElseThrow(() -> new IOException("it is empty"));
    }

    /** Returns the last record of a backup; empty if the target has none, or does not respond in time. */
    public static Optional<StorePosition> lastRecord(BackupSettings settings, Duration timeout) {
        if (!settings.hasTarget()) {
            return Optional.empty();
        }
        try (BackupStore probed = BackupStore.forProbe(settings.openTarget(), settings.keyBytes())) {
            FutureTask<Optional<StorePosition>> read = new FutureTask<>(() -> {
                Optional<LogName> end = probed.logEnd();
                return end.isEmpty()
                        ? Optional.empty()
                        : Optional.of(probed.log(end.get()).last());
            });
            Threads.of("otedama-backup-end", read).start();
            return read.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            return Optional.empty(); // A leader's own backup reports the failure, and its payments wait.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    /** Returns whether a journal has never had this record. */
    public static boolean lacks(ShareJournal journal, StorePosition record) {
        return record.sequence() >= journal.firstSequence() && !JournalPositions.contains(journal, record);
    }

    @Override
    public void close() {
        store.close();
    }
}
