package io.otedama.storage.journal;

import io.otedama.error.JournalException;
import io.otedama.internal.Log;
import io.otedama.internal.SafeClose;
import io.otedama.spi.PoolClock;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * Manages the active segment and rolls over to new ones. A segment is never written again after a failed write or
 * fsync. Guarded by the journal's lock unless noted otherwise.
 *
 * <p>A new segment is first written as {@code N.seg.new}, with its header, any frames that were acknowledged but not
 * yet fsynced, and preallocated zeros. The file is fsynced and renamed to {@code N.seg}, the directory is fsynced,
 * and only then is the segment added to the catalog that readers use.
 */
final class SegmentChain {
    private static final Log LOG = Log.of(SegmentChain.class);

    /**
     * The maximum number of segments deleted per rollover. Appends wait during deletion, and a new retention limit may
     * expire thousands at once.
     */
    static final int MAX_DELETES_PER_ROLLOVER = 16;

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

    /** Returns the current catalog. Thread-safe. */
    SegmentCatalog catalog() {
        return catalog;
    }

    /** Returns the writer of the active segment, or null while no segment is writable. */
    @Nullable
    SegmentWriter writer() {
        return writer;
    }

    /** Resumes appending to an existing segment. */
    void continueWith(SegmentWriter existing) {
        writer = existing;
    }

    /**
     * Creates the next segment, writes the batch's kept frames to it and makes it durable.
     *
     * @param first the segment's first sequence
     * @param voidFrom equal to {@code first} if the previous segment ended with a failure, otherwise 0
     * @param forced the last sequence that is already durable without this segment
     */
    SegmentWriter startSegment(long first, long voidFrom, FrameBatch batch, long forced) throws IOException {
        Segment segment = new Segment(
                FrameFormat.CURRENT_VERSION,
                ThreadLocalRandom.current().nextInt(),
                first,
                voidFrom,
                clock.epochMillis(),
                truncatesHashes());
        String tempName = segment.name() + Segment.TEMP_SUFFIX;
        JournalFile file = disk.create(tempName);
        SegmentWriter next;
        try {
            file.write(segment.header(), 0);
            next = new SegmentWriter(file, segment, config, Segment.HEADER_BYTES);
            next.preallocate(Segment.HEADER_BYTES + batch.keptBytes() + 1L);
            if (batch.keptBytes() > 0) {
                next.write(batch.kept(next.format(), forced));
            }
            next.force();
            disk.rename(tempName, segment.name());
            disk.forceDirectory();
        } catch (IOException e) {
            SafeClose.close(file);
            deleteQuietly(tempName);
            throw e;
        }
        writer = next;
        catalog = catalog.with(segment);
        return next;
    }

    /**
     * Returns whether new archives truncate share hashes. A journal keeps its original mode, except that once whole
     * hashes are configured it keeps them from then on.
     */
    boolean truncatesHashes() {
        return !config.wholeHashes() && (catalog.isEmpty() || catalog.last().truncatesHashes());
    }

    /** Closes the active segment, which is never written again. */
    void closeSegment() {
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

    /**
     * Deletes the oldest segments that contain only records before {@code sequence}. The newest segment is always kept.
     */
    void deleteBefore(long sequence) throws IOException {
        while (canDeleteOldest(sequence)) {
            deleteOldest();
        }
    }

    /**
     * Deletes segments before the given sequence that have expired under the retention policy. Any beyond the per-call
     * limit are deleted at later rollovers.
     */
    void applyRetention(long sequence) {
        Retention policy = config.retention();
        long cutoffMillis = clock.epochMillis() - policy.age().toMillis();
        try {
            for (int deleted = 0;
                    deleted < MAX_DELETES_PER_ROLLOVER
                            && catalog.segments().size() - 1 > policy.newerSegments()
                            && canDeleteOldest(sequence)
                            && catalog.segments().get(1).withHeader(disk).createdMillis() <= cutoffMillis;
                    deleted++) {
                deleteOldest();
            }
        } catch (IOException | JournalException e) { // A damaged archive must not cause new records to be rejected.
            LOG.warn("Failed to delete old journal segments: {}", e.getMessage());
        }
    }

    /**
     * Returns the oldest unarchived segment that ends before {@code before} and is not excluded, or null if there is
     * none.
     */
    @Nullable
    Segment nextToArchive(long before, Set<Segment> excluded) {
        SegmentCatalog snapshot = catalog;
        if (snapshot.last().version() != FrameFormat.CURRENT_VERSION) {
            return null; // An older version of Otedama would treat archived segments as deleted.
        }
        for (Segment segment : snapshot.segments()) {
            if (snapshot.lastSequenceOf(segment) >= before) {
                return null;
            }
            if (!segment.isArchive() && !excluded.contains(segment)) {
                return segment;
            }
        }
        return null;
    }

    /**
     * Renames a finished archive into place, from which point it supersedes its segment.
     *
     * @return false if the segment was deleted in the meantime
     */
    boolean replaceWithArchive(Segment archived, String tempName) throws IOException {
        if (!catalog.segments().contains(archived)) {
            return false;
        }
        disk.rename(tempName, Segment.archive(archived.first()).name());
        catalog = catalog.withArchive(archived);
        return true;
    }

    private boolean canDeleteOldest(long sequence) {
        return catalog.segments().size() > 1 && catalog.segments().get(1).first() <= sequence;
    }

    /**
     * Deletes the oldest segment and fsyncs the directory. Segments are deleted one at a time, so that a power loss
     * cannot leave a gap.
     */
    private void deleteOldest() throws IOException {
        Segment oldest = catalog.segments().get(0);
        disk.delete(oldest.name());
        disk.delete(Segment.name(oldest.first())); // A newly created archive may still have its segment file.
        disk.forceDirectory();
        catalog = catalog.withoutFirst();
        LOG.info("journal segment {} deleted", disk.describe(oldest.name()));
    }
}
