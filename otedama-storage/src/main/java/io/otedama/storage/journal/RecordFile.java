package io.otedama.storage.journal;

import io.otedama.internal.SafeClose;
import io.otedama.spi.RecordView;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.NoSuchFileException;

/** Reads the records of one journal file, segment or archive, in order. Not thread-safe. */
interface RecordFile extends Closeable {
    /**
     * Opens the file of a segment, or its archive when it has become one meanwhile.
     *
     * @throws java.nio.file.NoSuchFileException when neither is there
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
     * Goes towards a record without reading more than it must.
     *
     * @return sequence of the record that comes next: this one or an earlier one
     */
    long skipTowards(long sequence) throws IOException;

    /**
     * Passes over shares that come next, if that is quicker than to read them. Whoever begins with it reads no share any more.
     *
     * @return how many
     */
    default long passShares() throws IOException {
        return 0;
    }

    /** Moves to the next record; false when there is none, or none that can be read. */
    boolean next() throws IOException;

    long sequence();

    /** The current one; valid until the next move. */
    RecordView record();

    /** Where the current record begins, or what it is packed in, from the beginning of the file. */
    long offset();

    /** What was read ahead may have changed on disk since; an archive never does. */
    default void forgetAhead() {}
}
