package io.otedama.storage.journal;

import io.otedama.spi.RecordView;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * Buffers the journal frames that have not been fsynced yet. Not thread-safe.
 *
 * <p>The buffer starts with the <em>kept</em> frames, which have been acknowledged but not yet fsynced. They are
 * followed by the <em>pending</em> frames, which were appended since the last flush.
 */
final class FrameBatch {
    /** The maximum number of bytes buffered between flushes. */
    static final int MAX_BYTES = 64 << 20;

    private static final int INITIAL_BYTES = 64 << 10;

    /** A buffer that a large batch has grown beyond this size is shrunk again once it is nearly empty. */
    private static final int MAX_IDLE_BYTES = 4 << 20;

    private ByteBuffer bytes = allocate(INITIAL_BYTES);
    private ByteBuffer view = bytes.duplicate();
    private int kept;
    private int end;

    private static ByteBuffer allocate(int capacity) {
        return ByteBuffer.allocateDirect(capacity).order(ByteOrder.LITTLE_ENDIAN);
    }

    /** Appends a record. Returns false and adds nothing if the batch has no room for it. */
    boolean add(RecordView record, long sequence) {
        int length = record.length();
        int frameBytes = FrameFormat.frameBytes(length);
        if (end > MAX_BYTES - frameBytes) {
            return false;
        }
        if (end + frameBytes > bytes.capacity()) {
            resize(Math.min(MAX_BYTES, Math.max(2 * bytes.capacity(), end + frameBytes)));
        }
        bytes.putLong(end + frameBytes - FrameFormat.ALIGNMENT, 0); // Zeroes the padding.
        record.copyTo(bytes, end + FrameFormat.PREFIX_BYTES, sequence);
        end += frameBytes;
        return true;
    }

    private void resize(int capacity) {
        ByteBuffer resized = allocate(capacity);
        resized.put(0, bytes, 0, end);
        bytes = resized;
        view = resized.duplicate();
    }

    boolean hasPending() {
        return end > kept;
    }

    int pendingBytes() {
        return end - kept;
    }

    int keptBytes() {
        return kept;
    }

    /**
     * Returns the pending frames, with their lag and checksum filled in for a segment. The buffer is valid until the
     * next call.
     */
    ByteBuffer pending(FrameFormat format, long forced) {
        return sealed(format, kept, end, forced);
    }

    /**
     * Returns the kept frames, with their lag and checksum filled in for a segment. The buffer is valid until the next
     * call.
     */
    ByteBuffer kept(FrameFormat format, long forced) {
        return sealed(format, 0, kept, forced);
    }

    private ByteBuffer sealed(FrameFormat format, int from, int to, long forced) {
        format.seal(bytes, view, from, to, forced);
        return view.limit(to).position(from);
    }

    /** Turns the pending frames into kept frames: acknowledged, but not yet fsynced. */
    void keepPending() {
        kept = end;
    }

    void dropPending() {
        end = kept;
    }

    /** Discards all frames. Call once they have all been fsynced. */
    void clear() {
        kept = end;
        releaseKept();
    }

    /** Discards the kept frames. Call once they have been fsynced. */
    void releaseKept() {
        bytes.put(0, bytes, kept, end - kept);
        end -= kept;
        kept = 0;
        if (bytes.capacity() > MAX_IDLE_BYTES && end < INITIAL_BYTES) {
            resize(INITIAL_BYTES);
        }
    }
}
