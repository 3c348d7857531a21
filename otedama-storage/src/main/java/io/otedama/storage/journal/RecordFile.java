package io.otedama.storage.journal;

import io.otedama.internal.SafeClose;
import io.otedama.spi.RecordView;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.NoSuchFileException;

/** Reads the records of one journal file, segment or archive, in order. Not thread-safe. */
interface RecordFile extends Closeable {
    /**
     * Opens a segment's file, or its archive if it has been archived in the meantime.
     *
     * @throws java.nio.file.NoSuchFileException if neither exists
     */
    static RecordFile open(JournalDisk disk, Segment segment) throws IOException {
        if (!segment.isArchive()) {
            try {
                return new FrameReader(disk.open(segment.name(), false), segment);
            } catch (NoSuchFileException e) {
                return open(disk, Segment.archive(segment.first()));
            }
        }
        JournalFile file = disk.open(segment.name(), false);
        return SafeClose.onFailure(file, () -> new ArchiveReader(file, disk.describe(segment.name())));
    }

    /**
     * Skips as close to a record as possible without decoding the records before it.
     *
     * @return the sequence of the next record, which is the requested one or an earlier one
     */
    long skipTowards(long sequence) throws IOException;

    /**
     * Skips the upcoming shares if that is faster than reading them. After the first call, the caller must not read any
     * more shares.
     *
     * @return the number of shares skipped
     */
    default long skipShares() throws IOException {
        return 0;
    }

    /** Advances to the next record. Returns false if there is none or it is unreadable. */
    boolean next() throws IOException;

    long sequence();

    /** Returns the current record, which is valid until the reader advances. */
    RecordView record();

    /** Returns the file offset of the current record's frame, or of the archive block that contains it. */
    long offset();

    /** Discards read-ahead data, which may have changed on disk. Archives are immutable and need not do anything. */
    default void discardReadAhead() {}
}
