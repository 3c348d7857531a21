package io.otedama.storage.journal;

import io.otedama.internal.LittleEndian;
import io.otedama.spi.RecordView;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * Encodes and decodes the frames of a segment; the package documentation describes the layout, and the segment header
 * gives the format version. Each instance belongs to one reader or writer.
 *
 * <p>Version 2 has the same frames as version 1. It signals that older segments may be archives, which a version 1
 * reader would consider deleted.
 *
 * <p>Version 3 also has the same frames. It signals that the ledger may follow rules unknown to earlier releases, not
 * all of which can detect that from a record. Records are therefore never appended to a segment of an older version.
 */
final class FrameFormat {
    static final int CURRENT_VERSION = 3;

    /** The result of {@link #check} for bytes that are not a valid frame. */
    static final int INVALID = 0;

    static final int PREFIX_BYTES = 8;
    static final int ALIGNMENT = 8;
    static final int CLOSE_BYTES = PREFIX_BYTES + RecordView.HEADER_BYTES;

    /** The lag stored when a frame is too far ahead of the last fsync for the distance to fit in 32 bits. */
    private static final int UNKNOWN_LAG = -1;

    private static final int LAG_OFFSET = 4;
    private static final int LENGTH_OFFSET = PREFIX_BYTES;
    private static final int SEQUENCE_OFFSET = PREFIX_BYTES + 8;

    private final int salt;
    private final CRC32C crc = new CRC32C();

    FrameFormat(int salt) {
        this.salt = salt;
    }

    /** Returns the size of the frame for a record of the given length. */
    static int frameBytes(int recordLength) {
        return PREFIX_BYTES + (recordLength + ALIGNMENT - 1) / ALIGNMENT * ALIGNMENT;
    }

    /**
     * Validates the frame at an offset.
     *
     * @param bytes a little-endian buffer
     * @param view a duplicate of {@code bytes}, whose position and limit this call changes
     * @param offset the offset at which the frame starts
     * @param end the end of the data read from the file
     * @return the length of the frame if it is complete and valid; {@link #INVALID} if it is invalid; or the negated
     *     number of bytes needed to decide
     */
    int check(ByteBuffer bytes, ByteBuffer view, int offset, int end) {
        if (end - offset < CLOSE_BYTES) {
            return -CLOSE_BYTES;
        }
        int length = bytes.getInt(offset + LENGTH_OFFSET);
        if (length < RecordView.HEADER_BYTES || length > RecordView.MAX_BYTES) {
            return INVALID;
        }
        int frameLength = frameBytes(length);
        if (end - offset < frameLength) {
            return -frameLength;
        }
        return bytes.getInt(offset) == crc(view, offset, frameLength) ? frameLength : INVALID;
    }

    private int crc(ByteBuffer view, int offset, int frameLength) {
        view.limit(offset + frameLength).position(offset + LAG_OFFSET);
        crc.reset();
        crc.update(view);
        return (int) crc.getValue() ^ salt;
    }

    long sequence(ByteBuffer bytes, int offset) {
        return bytes.getLong(offset + SEQUENCE_OFFSET);
    }

    /**
     * Returns the last sequence that had been fsynced when the frame was written. For a close marker, this is at least
     * the frame's own sequence.
     */
    long forcedSequence(ByteBuffer bytes, int offset) {
        int lag = bytes.getInt(offset + LAG_OFFSET);
        return lag == UNKNOWN_LAG ? 0 : sequence(bytes, offset) - Integer.toUnsignedLong(lag);
    }

    /** Returns whether the frame is a clean-shutdown marker rather than a record. */
    boolean isCloseMarker(ByteBuffer bytes, int offset) {
        return bytes.getInt(offset + LAG_OFFSET) == 0;
    }

    /**
     * Fills in the lag and checksum of the frames between two offsets, whose records are already in place.
     *
     * @param forced the last sequence fsynced so far
     */
    void seal(ByteBuffer bytes, ByteBuffer view, int from, int to, long forced) {
        for (int offset = from; offset < to; ) {
            int frameLength = frameBytes(bytes.getInt(offset + LENGTH_OFFSET));
            bytes.putInt(offset + LAG_OFFSET, lag(sequence(bytes, offset), forced));
            bytes.putInt(offset, crc(view, offset, frameLength));
            offset += frameLength;
        }
    }

    private static int lag(long sequence, long forced) {
        long lag = sequence - forced;
        return lag < Integer.toUnsignedLong(UNKNOWN_LAG) ? (int) lag : UNKNOWN_LAG;
    }

    /** Returns the frame that marks a clean shutdown. */
    ByteBuffer closeMarker(long lastSequence) {
        ByteBuffer marker = LittleEndian.bytes(CLOSE_BYTES);
        marker.putInt(LAG_OFFSET, 0)
                .putInt(LENGTH_OFFSET, RecordView.HEADER_BYTES)
                .putLong(SEQUENCE_OFFSET, lastSequence);
        return marker.putInt(0, crc(marker.duplicate(), 0, CLOSE_BYTES));
    }
}
