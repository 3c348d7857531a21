package io.otedama.storage.journal;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Appends to one segment file. Space is preallocated with zeros, so a full disk is detected before any record is
 * written. After any exception the file is never written again. Not thread-safe.
 */
final class SegmentWriter implements Closeable {
    private static final ByteBuffer ZEROS = ByteBuffer.allocateDirect(256 << 10);

    private final JournalFile file;
    private final Segment segment;
    private final FrameFormat format;
    private final JournalConfig config;
    private long position;
    private long allocated;

    /** @param position the file offset of the next frame */
    SegmentWriter(JournalFile file, Segment segment, JournalConfig config, long position) throws IOException {
        this.file = file;
        this.segment = segment;
        this.format = new FrameFormat(segment.salt());
        this.config = config;
        this.position = position;
        this.allocated = file.size();
    }

    Segment segment() {
        return segment;
    }

    FrameFormat format() {
        return format;
    }

    /** Returns whether a write of this size must go to a new segment. */
    boolean isFullFor(int bytes) {
        return position > Segment.HEADER_BYTES && position + bytes > config.segmentBytes();
    }

    void write(ByteBuffer bytes) throws IOException {
        int length = bytes.remaining();
        preallocate(position + length);
        file.write(bytes, position);
        position += length;
    }

    /** Extends the file with zeros to at least the given size. The new space is not durable until the next fsync. */
    void preallocate(long minSize) throws IOException {
        if (minSize <= allocated) {
            return;
        }
        long step = Math.max(minSize, allocated + config.preallocationBytes());
        long target = Math.max(minSize, Math.min(step, config.segmentBytes()));
        while (allocated < target) {
            ByteBuffer zeros = ZEROS.duplicate();
            zeros.limit((int) Math.min(zeros.capacity(), target - allocated));
            int length = zeros.remaining();
            file.write(zeros, allocated);
            allocated += length;
        }
    }

    void force() throws IOException {
        file.force();
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
