package io.otedama.storage.journal;

import java.io.IOException;
import java.nio.file.NoSuchFileException;

/**
 * The end of a segment's valid records, and the size of any torn write after it.
 *
 * @param lastSequence of the last record; the first sequence minus one if there is none
 * @param endOffset where the next frame goes
 * @param tornBytes length of the non-zero data from there on: frames of a batch that was never acknowledged
 */
record SegmentTail(long lastSequence, long endOffset, long tornBytes) {
    private static final int ALIGNMENT = FrameFormat.ALIGNMENT;

    /**
     * Scans a whole segment, or its archive.
     *
     * @param forced the last sequence that another source shows to have been durable; 0 if unknown
     * @param lastExpected the sequence at which to stop reading
     * @throws JournalDamagedException if a previously durable frame is unreadable
     */
    static SegmentTail scan(JournalDisk disk, Segment segment, long forced, long lastExpected) throws IOException {
        String name = disk.describe(segment.name());
        if (segment.isArchive()) {
            return scanArchive(disk, segment, lastExpected);
        }
        try (JournalFile file = disk.open(segment.name(), false);
                FrameReader reader = new FrameReader(file, segment)) {
            long last = segment.first() - 1;
            long end = Segment.HEADER_BYTES;
            while (last < lastExpected && reader.nextFrame()) {
                if (reader.sequence() != (reader.isCloseMarker() ? last : last + 1)) {
                    throw new JournalDamagedException(
                            name, reader.offset(), "sequence " + (last + 1) + " expected, found " + reader.sequence());
                }
                last = reader.sequence();
                end = reader.endOffset();
            }
            SegmentTail tail = new SegmentTail(last, end, 0);
            return last == lastExpected ? tail : tail.withTornBytes(reader, file.size(), forced, name);
        } catch (NoSuchFileException e) {
            // The segment was archived in the meantime.
            return scanArchive(disk, Segment.archive(segment.first()), lastExpected);
        }
    }

    /**
     * Examines the data after the last valid frame, and either measures the torn write or throws if it proves that
     * durable records are damaged.
     */
    private SegmentTail withTornBytes(FrameReader reader, long size, long forced, String name) throws IOException {
        long provenDurable = forced;
        long torn = size % ALIGNMENT == 0 ? 0 : size - endOffset;
        for (long offset = endOffset; offset < size; offset += ALIGNMENT) {
            reader.seek(offset);
            if (reader.peek() != 0) {
                torn = Math.min(size, offset + ALIGNMENT) - endOffset;
                if (offset > endOffset && reader.nextFrame() && reader.sequence() > lastSequence) {
                    provenDurable = Math.max(provenDurable, reader.forcedSequence());
                }
            }
        }
        if (provenDurable > lastSequence) {
            throw new JournalDamagedException(
                    name,
                    endOffset,
                    "record " + (lastSequence + 1) + " cannot be read, although everything up to " + provenDurable
                            + " was durable");
        }
        return new SegmentTail(lastSequence, endOffset, torn);
    }

    private static SegmentTail scanArchive(JournalDisk disk, Segment segment, long lastExpected) throws IOException {
        try (RecordFile records = RecordFile.open(disk, segment)) {
            long last = segment.first() - 1;
            while (records.next()) {
                last = records.sequence();
            }
            if (last != lastExpected) {
                throw new JournalDamagedException(
                        disk.describe(segment.name()),
                        records.offset(),
                        "it ends with record " + last + ", but the next file begins with " + (lastExpected + 1));
            }
            return new SegmentTail(last, records.offset(), 0);
        }
    }
}
