package io.otedama.storage.journal;

import io.otedama.error.JournalException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * The file that marks a journal as a copy, which may lack what the original has recorded since. It holds the sequence
 * of the copy's last record as text. An operator who restores a directory by other means creates it empty.
 */
final class RestoreMarker {
    static final String FILE = "RESTORED";

    private static final int MAX_BYTES = 64;

    private RestoreMarker() {}

    static void write(JournalDisk disk, long lastSequence) throws IOException {
        byte[] text = (lastSequence + "\n").getBytes(StandardCharsets.US_ASCII);
        disk.replace(FILE, FILE + Segment.TEMP_SUFFIX, ByteBuffer.wrap(text));
    }

    /**
     * Returns the sequence stored in the marker, or 0 if there is no marker.
     *
     * @param lastSequence the journal's last record, which is used if the marker is empty
     */
    static long read(JournalDisk disk, long lastSequence) throws IOException {
        if (!disk.list().contains(FILE)) {
            return 0;
        }
        try {
            String text = new String(disk.readAll(FILE, MAX_BYTES), StandardCharsets.US_ASCII).strip();
            return text.isEmpty() ? lastSequence : Math.min(lastSequence, Long.parseUnsignedLong(text));
        } catch (IllegalArgumentException e) {
            throw new JournalException(
                    disk.describe(FILE) + " does not hold a record number; replace it with an empty file", e);
        }
    }

    /** Like {@link #read}, but also stores the result, so that it does not change as the journal grows. */
    static long pin(JournalDisk disk, long lastSequence) throws IOException {
        long marked = read(disk, lastSequence);
        if (marked != read(disk, Long.MAX_VALUE)) {
            write(disk, marked);
        }
        return marked;
    }
}
