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
    static final int NEWEST = 3;

    /** The result of {@link #check} for bytes that are not a valid frame. */
    static final int BROKEN = 0;

    static final int PREFIX_BYTES = 8;
    static final int ALIGNMENT = 8;
    static final int CLOSE_BYTES = PREFIX_BYTES + RecordView.HEADER_BYTES;

    /** The lag stored when a frame is too far ahead of the last fsync for the distance to fit in 32 bits. */
    private static final int PROVES_NOTHING = -1;

    private static final int LAG = 4;
    private static final int LENGTH = PREFIX_BYTES;
    private static final int SEQUENCE = PREFIX_BYTES + 8;

    private final int salt;
    private final CRC32C crc = new CRC32C();

    FrameFormat(int salt) {
        this.salt = salt;
    }

    /** Returns the size of the frame for a record of the given length. */
    static int bytes(int recordLength) {
        return PREFIX_BYTES + (recordLength + ALIGNMENT - 1) / ALIGNMENT * ALIGNMENT;
    }

    /**
     * Validates the frame at an offset.
     *
     * @param bytes a little-endian buffer
     * @param view a duplicate of {@code bytes}, whose position and limit this call changes
     * @param at the offset at which the frame starts
     * @param end the end of the data read from the file
     * @return the length of the frame if it is complete and valid; {@link #BROKEN} if it is invalid; or the negated
     *     number of bytes needed to decide
     */
    int check(ByteBuffer bytes, ByteBuffer view, int at, int end) {
        if (end - at < CLOSE_BYTES) {
            return -CLOSE_BYTES;
        }
        int length = bytes.getInt(at + LENGTH);
        if (length < RecordView.HEADER_BYTES || length > RecordView.MAX_BYTES) {
            return BROKEN;
        }
        int frame = bytes(length);
        if (end - at < frame) {
            return -frame;
        }
        return bytes.getInt(at) == crc(view, at, frame) ? frame : BROKEN;
    }

    private int crc(ByteBuffer view, int at, int frame) {
        view.limit(at + frame).position(at + LAG);
        crc.reset();
        crc.update(view);
        return (int) crc.getValue() ^ salt;
    }

    long sequence(ByteBuffer bytes, int at) {
        return bytes.getLong(at + SEQUENCE);
    }

    /**
     * Returns the last sequence that had been fsynced when the frame was written. For a close marker, this is at least
     * the frame's own sequence.
     */
    long forced(ByteBuffer bytes, int at) {
        int lag = bytes.getInt(at + LAG);
        return lag == PROVES_NOTHING ? 0 : sequence(bytes, at) - Integer.toUnsignedLong(lag);
    }

    /** Returns whether the frame is a clean-shutdown marker rather than a record. */
    boolean isClose(ByteBuffer bytes, int at) {
        return bytes.getInt(at + LAG) == 0;
    }

    /**
     * Fills in the lag and checksum of the frames between two offsets, whose records are already in place.
     *
     * @param forced the last sequence fsynced so far
     */
    void seal(ByteBuffer bytes, ByteBuffer view, int from, int to, long forced) {
        for (int at = from; at < to; ) {
            int frame = bytes(bytes.getInt(at + LENGTH));
            bytes.putInt(at + LAG, lag(sequence(bytes, at), forced));
            bytes.putInt(at, crc(view, at, frame));
            at += frame;
        }
    }

    private static int lag(long sequence, long forced) {
        long lag = sequence - forced;
        return lag < Integer.toUnsignedLong(PROVES_NOTHING) ? (int) lag : PROVES_NOTHING;
    }

    /** Returns the frame that marks a clean shutdown. */
    ByteBuffer close(long lastSequence) {
        ByteBuffer frame = LittleEndian.bytes(CLOSE_BYTES);
        frame.putInt(LAG, 0).putInt(LENGTH, RecordView.HEADER_BYTES).putLong(SEQUENCE, lastSequence);
        return frame.putInt(0, crc(frame.duplicate(), 0, CLOSE_BYTES));
    }
}
