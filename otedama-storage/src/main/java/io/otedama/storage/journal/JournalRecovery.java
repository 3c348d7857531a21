package io.otedama.storage.journal;

import io.otedama.internal.Log;
import io.otedama.spi.PoolClock;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;

/**
 * Crash recovery: prepares a journal directory for appending. It truncates a torn tail and fsyncs the rest, and changes
 * nothing if the journal is damaged. It can safely be run again after failing or being killed at any point.
 */
final class JournalRecovery {
    private static final Log LOG = Log.of(JournalRecovery.class);

    private final JournalDisk disk;
    private final JournalConfig config;

    JournalRecovery(JournalDisk disk, JournalConfig config) {
        this.disk = disk;
        this.config = config;
    }

    /**
     * The journal's state after recovery.
     *
     * @param chain the segments, ready for appending
     * @param lastSequence the last durable record
     * @param mark the progress file, which the writer keeps up to date
     */
    record Recovered(SegmentChain chain, long lastSequence, DurableMark mark) {}

    Recovered recover(PoolClock clock) throws IOException {
        DurableMark.Position previousMark = DurableMark.read(disk);
        long forced = previousMark == null ? 0 : previousMark.forced();
        SegmentCatalog catalog = SegmentCatalog.read(disk);
        if (catalog.isEmpty() && forced > 0) {
            throw new JournalDamagedException(
                    disk.describe(Segment.name(1)),
                    0,
                    "there is no segment at all, although " + forced + " records were durable");
        }
        if (!catalog.isEmpty() && catalog.last().isArchive()) {
            throw new JournalDamagedException(
                    disk.describe(catalog.last().name()), 0, "the segment after this archive is missing");
        }
        SegmentChain chain = new SegmentChain(disk, config, clock, catalog);
        long last = 0;
        if (!catalog.isEmpty()) {
            SegmentTail tail = SegmentTail.scan(disk, catalog.last(), forced, Long.MAX_VALUE);
            last = tail.lastSequence();
            chain.continueWith(reopen(catalog.last(), tail));
        }
        deleteLeftovers();
        if (catalog.isEmpty()) {
            chain.startSegment(1, 0, new FrameBatch(), 0);
        }
        DurableMark mark = new DurableMark(
                disk.list().contains(DurableMark.FILE)
                        ? disk.open(DurableMark.FILE, true)
                        : disk.create(DurableMark.FILE));
        mark.write(last, last, chain.catalog().last().salt());
        return new Recovered(chain, last, mark);
    }

    /**
     * Reopens the last segment for appending. After a kill, readable data may exist only in the page cache, so it is
     * fsynced before anything relies on it.
     */
    private SegmentWriter reopen(Segment segment, SegmentTail tail) throws IOException {
        JournalFile file = disk.open(segment.name(), true);
        try {
            if (tail.tornBytes() > 0) {
                LOG.warn(
                        "{}: truncated {} bytes of an incomplete batch at offset {}; the last record is {}",
                        disk.describe(segment.name()),
                        tail.tornBytes(),
                        tail.endOffset(),
                        tail.lastSequence());
                file.truncate(tail.endOffset());
            }
            file.force();
            disk.forceDirectory();
            return new SegmentWriter(file, segment, config, tail.endOffset());
        } catch (IOException e) {
            file.close();
            throw e;
        }
    }

    /**
     * Deletes the files that a kill left behind: incomplete temporary files, and segments that already have a complete
     * archive.
     */
    private void deleteLeftovers() throws IOException {
        Set<String> names = new HashSet<>(disk.list());
        for (String name : names) {
            boolean isArchived = Segment.isSegmentName(name)
                    && names.contains(
                            Segment.archive(Segment.firstSequenceOf(name)).name());
            if (isArchived
                    || name.endsWith(Segment.SUFFIX + Segment.TEMP_SUFFIX)
                    || name.endsWith(Segment.ARCHIVE_SUFFIX + Segment.TEMP_SUFFIX)) {
                disk.delete(name);
            }
        }
    }
}
