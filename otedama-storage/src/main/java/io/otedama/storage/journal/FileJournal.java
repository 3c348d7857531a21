package io.otedama.storage.journal;

import io.otedama.annotation.Internal;
import io.otedama.error.JournalException;
import io.otedama.health.HealthCode;
import io.otedama.internal.Log;
import io.otedama.internal.SafeClose;
import io.otedama.internal.Threads;
import io.otedama.metrics.FreeSpace;
import io.otedama.security.RepeatLog;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.PoolClock;
import io.otedama.spi.RecordView;
import io.otedama.spi.ShareJournal;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The on-disk share journal: an append-only log whose acknowledged records survive a kill and, subject to the {@link
 * Durability}, a power loss. Each batch takes one write and at most one fsync. The package documentation describes the
 * format.
 *
 * <pre>{@code
 * Otedama.builder() // instead of those in the data directory; the pool closes all three
 *         .journal(FileJournal.open(Path.of("ledger/journal"), JournalConfig.defaults()))
 *         .ledgerStore(FileLedgerStore.open(Path.of("ledger/snapshots")))
 *         .store(SqliteStore.at(Path.of("ledger/store.db")));
 * }</pre>
 *
 * <p>A failed write or fsync closes the segment file and is never retried on that file. The batch is rolled back, and
 * the next segment records this on disk before {@link #flush()} throws. While no new segment can be created, because
 * the disk is full or has failed, appends are rejected with the reason, and creation is retried twice a second. Only a
 * crash during that time can bring a rejected batch back, since its rollback could not be recorded.
 *
 * <p>Call {@code append} and {@code flush} from one thread. {@code close} and {@code deleteBefore} are thread-safe and
 * wait for a running flush. All other methods are thread-safe and do not block.
 */
public final class FileJournal implements ShareJournal {
    private final JournalDisk disk;
    private final Durability durability;
    private final AutoCloseable lock;
    private final SegmentChain chain;
    private final DurableMark mark;
    private final DiskFailure diskFailure;
    private final FreeSpace freeSpace;
    private final GroupCommit commit;
    private final SegmentArchiver archiver;
    private final boolean dropsOldRecords;
    private volatile long restoredSequence;
    private final @Nullable ScheduledExecutorService forceScheduler;
    private boolean closed;
    private volatile long retainedSequence = 1;

    /**
     * Opens the journal, creating its directory and running crash recovery if necessary.
     *
     * @throws JournalException if previously durable data is unreadable
     * @throws JournalException if the journal is in use or the disk fails
     */
    public static FileJournal open(Path directory, JournalConfig config) {
        return open(new NioDisk(directory), config, PoolClock.system());
    }

    /** Returns whether a pool has the journal in this directory open. The directory need not exist. */
    public static boolean isInUse(Path directory) {
        try {
            return new NioDisk(directory).isLocked();
        } catch (IOException e) {
            throw new JournalException("cannot access journal " + directory + ": " + e, e);
        }
    }

    /**
     * Returns the process that has this journal open; empty if there is none or the operating system does not reveal it
     * to this user.
     */
    public static Optional<ProcessHandle> user(Path directory) {
        try {
            return new NioDisk(directory).lockHolder();
        } catch (IOException e) {
            throw new JournalException("cannot access journal " + directory + ": " + e, e);
        }
    }

    static FileJournal open(JournalDisk disk, JournalConfig config, PoolClock clock) {
        try {
            disk.makeDirectory();
            AutoCloseable lock = disk.lock();
            try {
                return new FileJournal(disk, config, clock, lock);
            } catch (IOException | RuntimeException e) {
                SafeClose.close(lock);
                throw e;
            }
        } catch (IOException e) {
            throw new JournalException("cannot open journal " + disk.describe("") + ": " + e, e);
        }
    }

    private FileJournal(JournalDisk disk, JournalConfig config, PoolClock clock, AutoCloseable lock)
            throws IOException {
        this.disk = disk;
        this.lock = lock;
        durability = config.durability();
        dropsOldRecords = !config.retention().equals(Retention.KEEP_ALL);
        diskFailure = new DiskFailure(disk, clock);
        freeSpace = new FreeSpace(disk::freeBytes, clock);
        JournalRecovery.Recovered recovered = new JournalRecovery(disk, config).recover(clock);
        chain = recovered.chain();
        mark = recovered.mark();
        commit = new GroupCommit(disk, durability, recovered, diskFailure);
        restoredSequence = RestoreMarker.pin(disk, recovered.lastSequence());
        archiver = new SegmentArchiver(disk, chain, this);
        forceScheduler = durability instanceof Durability.EveryInterval interval
                ? schedulePeriodicForce(interval.window(), this::forceAcknowledged)
                : null;
    }

    /** Returns the journal's directory, for example to copy it. */
    @Internal
    public JournalDisk disk() {
        return disk;
    }

    @Override
    public long restoredSequence() {
        return restoredSequence;
    }

    /** Marks this journal as a copy that may lack the original's later records. No pool may be running on it. */
    @Internal
    public void markRestored() throws IOException {
        force();
        RestoreMarker.write(disk, durableSequence());
        restoredSequence = durableSequence();
    }

    @Override
    public synchronized long append(RecordView record) {
        record.requireLength();
        if (closed) {
            throw new JournalException("journal " + disk.describe("") + " is closed");
        }
        return commit.append(record);
    }

    @Override
    public synchronized void flush() {
        commit.flush(retainedSequence);
    }

    /** Fsyncs the acknowledged records. In interval mode, the background thread calls this periodically. */
    synchronized void forceAcknowledged() {
        if (!closed) {
            commit.forceAcknowledged();
        }
    }

    @Override
    public synchronized void force() {
        forceAcknowledged();
        if (!commit.isForced()) {
            throw new JournalException("journal " + disk.describe("") + " could not be synced to disk (fsync failed)");
        }
    }

    @Override
    public long durableSequence() {
        return commit.acknowledged();
    }

    @Override
    public long firstSequence() {
        return chain.catalog().firstSequence();
    }

    @Override
    public boolean dropsOldRecords() {
        return dropsOldRecords;
    }

    @Override
    public void retain(long sequence) {
        retainedSequence = sequence;
    }

    /** Compresses the closed segments before this sequence into archives of about a twentieth of their size. */
    @Override
    public void archiveBefore(long sequence) {
        archiver.archiveBefore(sequence);
    }

    /** Like {@link #archiveBefore}, but runs synchronously on the calling thread. */
    void archiveNow(long before) throws IOException {
        archiver.archive(before);
    }

    /**
     * Deletes the oldest segments that contain only records before {@code sequence} and none that {@link #retain}
     * protects. Nothing is deleted until {@code retain} has been called, and the newest segment is always kept.
     */
    public synchronized void deleteBefore(long sequence) {
        try {
            chain.deleteBefore(Math.min(sequence, retainedSequence));
        } catch (IOException e) {
            throw new JournalException("cannot delete old segments of journal " + disk.describe("") + ": " + e, e);
        }
    }

    @Override
    public JournalCursor readFrom(long sequence) {
        return new SegmentCursor(disk, commit::acknowledged, chain::catalog, sequence, true);
    }

    @Override
    public JournalCursor readWithoutShares(long sequence) {
        return new SegmentCursor(disk, commit::acknowledged, chain::catalog, sequence, false);
    }

    /**
     * Returns DOWN with the reason while appends are rejected, DEGRADED while the disk has less than
     * 1 GiB free, and UP otherwise.
     */
    @Override
    public ComponentHealth health() {
        String failure = diskFailure.message();
        String detail = durableSequence() + " records in " + disk.describe("") + ", " + durability;
        ComponentHealth health;
        if (failure != null) {
            health = ComponentHealth.down("journal", failure)
                    .dueTo(
                            HealthCode.JOURNAL_UNWRITABLE,
                            "Free disk space or repair the disk; the pool resumes automatically.");
        } else if (freeSpace.isLow()) {
            health = FreeSpace.nearlyFull("journal", detail + "; the disk is nearly full");
        } else {
            health = ComponentHealth.up("journal", detail);
        }
        return health.with("firstSequence", firstSequence())
                .with("durableSequence", durableSequence())
                .with("freeBytes", freeSpace.bytes());
    }

    /**
     * Fsyncs the acknowledged records and marks a clean shutdown. Records that were appended but not flushed are
     * dropped, as they were never acknowledged. The journal remains readable.
     *
     * @throws JournalException if acknowledged records could not be fsynced; the journal is closed regardless
     */
    @Override
    public void close() {
        abandon();
        synchronized (this) {
            if (closed) {
                return;
            }
            closed = true;
            try {
                commit.finish();
            } finally {
                chain.closeSegment();
                SafeClose.close(mark);
                SafeClose.close(lock);
            }
        }
    }

    /** Stops the journal's background threads and nothing else, leaving the files as a kill would. */
    void abandon() {
        archiver.close();
        if (forceScheduler != null) {
            // Waits instead of interrupting, because an interrupt would close the file channel.
            Threads.shutdownAndWait(forceScheduler, Long.MAX_VALUE);
        }
    }

    /** Runs {@code force} periodically on a dedicated thread, which keeps running even if the task throws. */
    static ScheduledExecutorService schedulePeriodicForce(Duration window, Runnable force) {
        RepeatLog log = new RepeatLog(Log.of(FileJournal.class));
        Runnable guarded = () -> {
            try {
                force.run();
            } catch (RuntimeException | Error e) {
                // The task must survive, or a power loss could lose hours of shares instead of one interval.
                log.error("force", "Journal fsync failed and will be retried shortly: " + e.getMessage(), e);
            }
        };
        ScheduledExecutorService scheduler = Threads.scheduler("otedama-journal-force");
        var unused =
                scheduler.scheduleWithFixedDelay(guarded, window.toNanos(), window.toNanos(), TimeUnit.NANOSECONDS);
        return scheduler;
    }
}
