package io.otedama.storage.journal;

import io.otedama.internal.BackgroundPause;
import io.otedama.internal.LittleEndian;
import io.otedama.internal.Log;
import io.otedama.internal.Threads;
import io.otedama.security.RepeatLog;
import io.otedama.spi.RecordType;
import io.otedama.spi.RecordView;
import io.otedama.spi.ShareRecord;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Compresses closed segments into archives, oldest first, on a background thread that the first call of {@link #archiveBefore}
 * starts.
 *
 * <p>The records of {@code N.seg} are written to {@code N.archive.new}, which is fsynced, read back and compared with
 * the segment. It is then renamed to {@code N.archive}, and from that moment takes precedence over the segment.
 * Finally the directory is fsynced and the segment is deleted.
 *
 * <p>A failure or kill at any step leaves the segment, its archive or both; the next start deletes the redundant file.
 */
final class SegmentArchiver implements AutoCloseable {
    private static final Log LOG = Log.of(SegmentArchiver.class);
    private static final long POLL_INTERVAL_SECONDS = 5;
    private static final long CLOSE_TIMEOUT_MS = 10_000;

    private final RepeatLog repeatLog = new RepeatLog(LOG);
    private final JournalDisk disk;
    private final SegmentChain chain;
    private final Object lock;
    private final Set<Segment> unreadable = new HashSet<>();
    private ByteBuffer record = ByteBuffer.allocate(0);
    private final ShareRecord view = new ShareRecord();
    private volatile long archiveBeforeSequence;
    private volatile boolean stopped;
    private @Nullable ScheduledExecutorService scheduler;

    /**
     * @param lock guards {@code chain}
     */
    SegmentArchiver(JournalDisk disk, SegmentChain chain, Object lock) {
        this.disk = disk;
        this.chain = chain;
        this.lock = lock;
    }

    /** Allows all segments before the sequence to be archived in the background. Thread-safe; returns immediately. */
    synchronized void archiveBefore(long sequence) {
        archiveBeforeSequence = sequence;
        if (scheduler == null && !stopped) {
            scheduler = Threads.scheduler("otedama-journal-archive");
            var unused = scheduler.scheduleWithFixedDelay(
                    () -> tryArchive(archiveBeforeSequence), 0, POLL_INTERVAL_SECONDS, TimeUnit.SECONDS);
        }
    }

    /** Runs {@link #archive} and logs any failure, which is retried on the next run. */
    void tryArchive(long sequence) {
        try {
            archive(sequence);
        } catch (IOException | RuntimeException | Error e) { // Any uncaught throwable would cancel the scheduled task.
            repeatLog.warn("archive", "Failed to archive an old journal segment; will retry later: " + e.getMessage());
        }
    }

    /** Archives every closed segment before a sequence. Call from one thread only. */
    void archive(long sequence) throws IOException {
        for (Segment segment = nextSegment(sequence); segment != null; segment = nextSegment(sequence)) {
            String tempName = Segment.archive(segment.first()).name() + Segment.TEMP_SUFFIX;
            try {
                if (!archive(segment, tempName)) {
                    disk.delete(tempName);
                }
            } catch (JournalDamagedException e) {
                LOG.error("A journal segment cannot be archived and is left unchanged: {}", e.getMessage());
                unreadable.add(segment);
                disk.delete(tempName);
            } catch (IOException e) {
                disk.delete(tempName); // The temporary file may be what filled the disk.
                throw e;
            }
        }
    }

    private @Nullable Segment nextSegment(long sequence) {
        synchronized (lock) {
            return stopped ? null : chain.nextToArchive(sequence, unreadable);
        }
    }

    /** Archives one segment. Returns false if the archiver was stopped or the segment was deleted in the meantime. */
    private boolean archive(Segment segment, String tempName) throws IOException {
        long last;
        boolean truncateHashes;
        synchronized (lock) {
            last = chain.catalog().lastSequenceOf(segment);
            truncateHashes = segment.truncatesHashes() && chain.truncatesHashes();
        }
        Segment archived =
                Segment.archive(segment.first(), segment.voidFrom(), segment.createdMillis(), truncateHashes);
        try (ArchiveWriter archive = new ArchiveWriter(disk.create(tempName), archived)) {
            forEachRecord(segment, archived, last, next -> archive.add(record, 0));
            archive.finish();
        }
        try (RecordFile archive = new ArchiveReader(disk.open(tempName, false), disk.describe(tempName))) {
            ByteBuffer readBack = LittleEndian.bytes(RecordView.MAX_BYTES);
            forEachRecord(segment, archived, last, next -> compare(archive, next, readBack));
        }
        synchronized (lock) {
            if (stopped || !chain.replaceWithArchive(segment, tempName)) {
                return false;
            }
        }
        disk.forceDirectory();
        disk.delete(segment.name());
        return true;
    }

    private interface RecordStep {
        void accept(long sequence) throws IOException;
    }

    /**
     * Copies each record into {@link #record} in the form that the archive stores, and calls the step. Returns early if
     * the archiver is stopped.
     */
    private void forEachRecord(Segment segment, Segment archived, long last, RecordStep step) throws IOException {
        BackgroundPause pause = new BackgroundPause();
        record = LittleEndian.bytes(RecordView.MAX_BYTES);
        try (RecordFile records = RecordFile.open(disk, segment)) {
            for (long next = segment.first(); next <= last && !stopped; next++) {
                if (!records.next() || records.sequence() != next) {
                    throw new JournalDamagedException(
                            disk.describe(segment.name()), records.offset(), "record " + next + " cannot be read");
                }
                records.record().copyTo(record, 0, next);
                view.wrap(record, 0);
                if (archived.truncatesHashes() && view.type() == RecordType.SHARE) {
                    view.cutHash();
                }
                step.accept(next);
                pause.afterRecord();
            }
        }
    }

    private void compare(RecordFile archive, long next, ByteBuffer readBack) throws IOException {
        int length = view.length();
        boolean found =
                archive.next() && archive.sequence() == next && archive.record().length() == length;
        if (found) {
            archive.record().copyTo(readBack, 0, archive.record().sequence());
        }
        if (!found || !record.slice(0, length).equals(readBack.slice(0, length))) {
            throw new JournalDamagedException(
                    disk.describe(Segment.archive(next).name()),
                    archive.offset(),
                    "record " + next + " differs when read back from the archive");
        }
    }

    /** Stops the background thread promptly. A partly written archive is started again after the next restart. */
    @Override
    public void close() {
        ScheduledExecutorService running;
        synchronized (this) {
            stopped = true;
            running = scheduler;
        }
        if (running != null && !Threads.shutdownOrInterrupt(running, CLOSE_TIMEOUT_MS)) {
            LOG.warn("Journal archiving was interrupted");
        }
    }
}
