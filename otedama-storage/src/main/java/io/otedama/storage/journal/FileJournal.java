package io.otedama.storage.journal;

import io.otedama.error.JournalException;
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
import org.slf4j.LoggerFactory;

/**
 * The journal on a disk: what it has acknowledged survives kill and power loss. One write and, as the {@link Durability}
 * says, one force per batch. Drawn in this package's description.
 *
 * <pre>{@code
 * Pool.builder() // the pool closes all three
 *         .journal(FileJournal.open(Path.of("data/journal"), JournalConfig.defaults()))
 *         .ledgerStore(FileLedgerStore.open(Path.of("data/snapshots")))
 *         .store(SqliteStore.at(Path.of("data/store.db")));
 * }</pre>
 *
 * <p>A write or force that fails ends the segment file; it is never tried again on the same file. The batch is taken back, and
 * the next segment says so on disk before {@link #flush()} throws. While no new segment can be made, because the disk is
 * full or dead, every append is refused with the reason, and one of them tries again twice a second. Only then, a batch that
 * was refused may be back after a crash in just that time: there was no way left to write down that it does not count.
 *
 * <p>{@code append}, {@code flush}: one thread. {@code close}, {@code deleteBefore}: any thread, they wait for a running
 * flush. All else: any thread, at once.
 */
public final class FileJournal implements ShareJournal {
    private final JournalDisk disk;
    private final Durability durability;
    private final AutoCloseable lock;
    private final SegmentChain chain;
    private final DurableMark mark;
    private final DiskTrouble trouble;
    private final FreeSpace space;
    private final GroupCommit commit;
    private final SegmentArchiver archiver;
    private final boolean dropsOldRecords;
    private final @Nullable ScheduledExecutorService background;
    private boolean closed;
    private volatile long retained = 1;

    /**
     * Opens the journal in a directory, which is made if it is missing; recovers it first if need be.
     *
     * @throws JournalDamagedException when something cannot be read that was durable once
     * @throws JournalException when it is in use, or the disk fails
     */
    public static FileJournal open(Path directory, JournalConfig config) {
        return open(new NioDisk(directory), config, PoolClock.system());
    }

    /** Whether a pool has the journal in this directory open, which may be missing. */
    public static boolean isInUse(Path directory) {
        try {
            return new NioDisk(directory).isLocked();
        } catch (IOException e) {
            throw new JournalException("cannot look at journal " + directory + ": " + e, e);
        }
    }

    /** The process of the pool that has the journal in this directory open, where the system tells this user; empty else. */
    public static Optional<ProcessHandle> user(Path directory) {
        try {
            return new NioDisk(directory).holder();
        } catch (IOException e) {
            throw new JournalException("cannot look at journal " + directory + ": " + e, e);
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
        trouble = new DiskTrouble(disk, clock);
        space = new FreeSpace(disk::freeBytes, clock);
        JournalRecovery.Recovered recovered = new JournalRecovery(disk, config).recover(clock);
        chain = recovered.chain();
        mark = recovered.mark();
        commit = new GroupCommit(disk, durability, recovered, trouble);
        archiver = new SegmentArchiver(disk, chain, this);
        background = durability instanceof Durability.EveryInterval interval
                ? repeat(interval.window(), this::forceKept)
                : null;
    }

    /** Where it is, for who copies it. */
    public JournalDisk disk() {
        return disk;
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
        commit.flush(retained);
    }

    /** The background thread, in interval mode. */
    synchronized void forceKept() {
        if (!closed) {
            commit.forceKept();
        }
    }

    @Override
    public synchronized void force() {
        forceKept();
        if (!commit.isForced()) {
            throw new JournalException("journal " + disk.describe("") + " could not be forced to the disk");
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
        retained = sequence;
    }

    /** Closed segments before it become archives, which take a twentieth of the room. */
    @Override
    public void archiveBefore(long sequence) {
        archiver.upTo(sequence);
    }

    /** As {@link #archiveBefore}, on this thread, and waits. */
    void archiveNow(long before) throws IOException {
        archiver.archive(before);
    }

    /**
     * Deletes the oldest segments that hold neither {@code sequence} nor anything later, nor anything that {@link #retain}
     * asks for; nothing before {@code retain} was called. The newest segment always stays.
     */
    public synchronized void deleteBefore(long sequence) {
        try {
            chain.deleteBefore(Math.min(sequence, retained));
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

    /** UP; DEGRADED while its disk has less than {@link FreeSpace#LOW_BYTES} left; DOWN with the reason while appends are refused. */
    @Override
    public ComponentHealth health() {
        String sentence = trouble.sentence();
        String detail = durableSequence() + " records in " + disk.describe("") + ", " + durability;
        ComponentHealth health;
        if (sentence != null) {
            health = ComponentHealth.down("journal", sentence)
                    .because("the disk takes no shares", "Make room or mend the disk; the pool resumes by itself.");
        } else if (space.isLow()) {
            health = FreeSpace.nearlyFull("journal", detail + "; the disk is nearly full");
        } else {
            health = ComponentHealth.up("journal", detail);
        }
        return health.with("firstSequence", firstSequence())
                .with("durableSequence", durableSequence())
                .with("freeBytes", space.bytes());
    }

    /**
     * Forces what was acknowledged and marks a clean end. What was appended and not flushed is dropped: nobody was told
     * that it is safe. The records stay readable.
     *
     * @throws JournalException when something acknowledged could not be forced; the rest is closed all the same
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
                chain.end();
                SafeClose.close(mark);
                SafeClose.close(lock);
            }
        }
    }

    /** Ends the journal's own threads and nothing else: the rest is left as a kill leaves it. */
    void abandon() {
        archiver.close();
        if (background != null) {
            Threads.finish(background, Long.MAX_VALUE); // an interrupt would close the file
        }
    }

    /** Calls {@code force} in even distances on a thread of its own, whatever it throws. */
    static ScheduledExecutorService repeat(Duration window, Runnable force) {
        RepeatLog log = new RepeatLog(LoggerFactory.getLogger(FileJournal.class));
        Runnable guarded = () -> {
            try {
                force.run();
            } catch (RuntimeException
                    | Error e) { // without this thread a power loss could cost hours instead of moments
                log.error("force", "the journal was not forced to the disk, tried again soon: " + e.getMessage(), e);
            }
        };
        ScheduledExecutorService thread = Threads.scheduler("otedama-journal-force");
        var unused = thread.scheduleWithFixedDelay(guarded, window.toNanos(), window.toNanos(), TimeUnit.NANOSECONDS);
        return thread;
    }
}
