package io.otedama.storage.journal;

import io.otedama.error.JournalException;
import io.otedama.internal.SafeClose;
import io.otedama.spi.PoolClock;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages the active segment and rolls over to new ones. A segment is never written again after a failed write or
 * fsync. Guarded by the journal's lock unless noted otherwise.
 *
 * <p>A new segment is first written as {@code N.seg.new}, with its header, any frames that were acknowledged but not
 * yet fsynced, and preallocated zeros. The file is fsynced and renamed to {@code N.seg}, the directory is fsynced,
 * and only then is the segment added to the catalog that readers use.
 */
final class SegmentChain {
    private static final Logger LOG = LoggerFactory.getLogger(SegmentChain.class);

    /** Records wait while old segments are deleted; when a limit is new there may be thousands. */
    static final int MOST_DELETED = 16;

    private final JournalDisk disk;
    private final JournalConfig config;
    private final PoolClock clock;
    private @Nullable SegmentWriter writer;
    private volatile SegmentCatalog catalog;

    SegmentChain(JournalDisk disk, JournalConfig config, PoolClock clock, SegmentCatalog catalog) {
        this.disk = disk;
        this.config = config;
        this.clock = clock;
        this.catalog = catalog;
    }

    /** Thread-safe. */
    SegmentCatalog catalog() {
        return catalog;
    }

    /** Null while no segment can be written. */
    @Nullable
    SegmentWriter writer() {
        return writer;
    }

    /** Goes on with a segment that exists. */
    void continueWith(SegmentWriter existing) {
        writer = existing;
    }

    /**
     * Makes the next segment, with the batch's kept frames in it, safe on disk.
     *
     * @param first its first sequence
     * @param voidFrom 0, or the same when the segment before ended by a failure
     * @param forced as far as everything is safe without it
     */
    SegmentWriter begin(long first, long voidFrom, FrameBatch batch, long forced) throws IOException {
        Segment segment = new Segment(
                FrameFormat.NEWEST,
                ThreadLocalRandom.current().nextInt(),
                first,
                voidFrom,
                clock.epochMillis(),
                cutsHashes());
        String unfinished = segment.name() + Segment.UNFINISHED;
        JournalFile file = disk.create(unfinished);
        SegmentWriter next;
        try {
            file.write(segment.header(), 0);
            next = new SegmentWriter(file, segment, config, Segment.HEADER_BYTES);
            next.makeRoom(Segment.HEADER_BYTES + batch.keptBytes() + 1L);
            if (batch.keptBytes() > 0) {
                next.write(batch.kept(next.format(), forced));
            }
            next.force();
            disk.rename(unfinished, segment.name());
            disk.forceDirectory();
        } catch (IOException e) {
            SafeClose.close(file);
            deleteQuietly(unfinished);
            throw e;
        }
        writer = next;
        catalog = catalog.with(segment);
        return next;
    }

    /** A directory stays as it was begun, but that whoever wants whole hashes has them from then on. */
    boolean cutsHashes() {
        return !config.wholeHashes() && (catalog.isEmpty() || catalog.last().cutsHashes());
    }

    /** The current segment is not written any more. */
    void end() {
        SafeClose.close(writer);
        writer = null;
    }

    private void deleteQuietly(String name) {
        try {
            disk.delete(name);
        } catch (IOException e) {
            LOG.debug("Could not delete {}; it remains until the next start: {}", disk.describe(name), e.getMessage());
        }
    }

    /** Deletes the oldest segments that hold nothing from {@code sequence} on; the newest always stays. */
    void deleteBefore(long sequence) throws IOException {
        while (oldestMayGo(sequence)) {
            deleteOldest();
        }
    }

    /** Deletes what the policy of the configuration no longer keeps, up to the given sequence; the rest with the next segments. */
    void applyRetention(long sequence) {
        Retention policy = config.retention();
        long youngest = clock.epochMillis() - policy.age().toMillis();
        try {
            for (int deleted = 0;
                    deleted < MOST_DELETED
                            && catalog.segments().size() - 1 > policy.newerSegments()
                            && oldestMayGo(sequence)
                            && catalog.segments().get(1).withHeader(disk).createdMillis() <= youngest;
                    deleted++) {
                deleteOldest();
            }
        } catch (IOException | JournalException e) { // a damaged archive must not refuse new records
            LOG.warn("Failed to delete old journal segments: {}", e.getMessage());
        }
    }

    /** The oldest segment behind which everything is complete that is no archive yet and none of those; null: there is none. */
    @Nullable
    Segment toArchive(long before, Set<Segment> except) {
        SegmentCatalog now = catalog;
        if (now.last().version() != FrameFormat.NEWEST) {
            return null; // an older version would take archives for deleted
        }
        for (Segment segment : now.segments()) {
            if (now.lastOf(segment) >= before) {
                return null;
            }
            if (!segment.isArchive() && !except.contains(segment)) {
                return segment;
            }
        }
        return null;
    }

    /**
     * Gives an archive its name, from which on it counts.
     *
     * @return false when its segment was deleted meanwhile
     */
    boolean replace(Segment archived, String unfinished) throws IOException {
        if (!catalog.segments().contains(archived)) {
            return false;
        }
        disk.rename(unfinished, Segment.archive(archived.first()).name());
        catalog = catalog.withArchive(archived);
        return true;
    }

    private boolean oldestMayGo(long sequence) {
        return catalog.segments().size() > 1 && catalog.segments().get(1).first() <= sequence;
    }

    /** One at a time: a power loss must not leave a hole between those that are left. */
    private void deleteOldest() throws IOException {
        Segment oldest = catalog.segments().get(0);
        disk.delete(oldest.name());
        disk.delete(Segment.name(oldest.first())); // of an archive that was just made
        disk.forceDirectory();
        catalog = catalog.withoutFirst();
        LOG.info("journal segment {} deleted", disk.describe(oldest.name()));
    }
}
