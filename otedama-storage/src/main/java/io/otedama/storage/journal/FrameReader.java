package io.otedama.storage.journal;

import io.otedama.spi.RecordView;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * Iterates over the frames of one segment file, with a read buffer that grows during sequential reading. Allocates
 * nothing per frame. Not thread-safe.
 *
 * <p>The buffer {@code block} holds a window of the file. The current frame starts at the index {@code at}, and the
 * bytes after it, up to the index {@code filled}, have been read ahead.
 */
final class FrameReader implements RecordFile {
    private static final int INITIAL_BLOCK_BYTES = 16 << 10;
    private static final int MAX_BLOCK_BYTES = 1 << 20;

    private final JournalFile file;
    private final FrameFormat format;
    private final long first;
    private final RecordView record = new RecordView();
    private ByteBuffer block = allocate(INITIAL_BLOCK_BYTES);
    private ByteBuffer view = block.duplicate();
    private long blockOffset = Segment.HEADER_BYTES;
    private int filled;
    private int at;
    private int frameLength;
    private int readAhead = INITIAL_BLOCK_BYTES;

    FrameReader(JournalFile file, Segment segment) {
        this.file = file;
        this.format = new FrameFormat(segment.salt());
        this.first = segment.first();
    }

    private static ByteBuffer allocate(int capacity) {
        return ByteBuffer.allocateDirect(capacity).order(ByteOrder.LITTLE_ENDIAN);
    }

    /** Skips nothing, because frame boundaries can only be found by reading from the start. */
    @Override
    public long skipTowards(long sequence) {
        return first;
    }

    @Override
    public boolean next() throws IOException {
        do {
            if (!nextFrame()) {
                return false;
            }
        } while (isCloseMarker());
        return true;
    }

    /**
     * Advances to the next frame. Returns false if no valid frame starts there, in which case the offset stays at that
     * position.
     */
    boolean nextFrame() throws IOException {
        at += frameLength;
        frameLength = 0;
        int result = format.check(block, view, at, filled);
        while (result < 0) {
            if (!fill(-result)) {
                return false;
            }
            result = format.check(block, view, at, filled);
        }
        frameLength = result;
        return result > 0;
    }

    /** Buffers at least this many bytes from the current offset. Returns false if the file ends first. */
    private boolean fill(int needed) throws IOException {
        blockOffset += at;
        at = 0;
        int wanted = Math.max(needed, readAhead);
        readAhead = Math.min(MAX_BLOCK_BYTES, 2 * readAhead);
        if (wanted > block.capacity()) {
            block = allocate(Math.max(wanted, Math.min(MAX_BLOCK_BYTES, 4 * block.capacity())));
            view = block.duplicate();
        }
        view.limit(wanted).position(0);
        filled = file.read(view, blockOffset);
        return filled >= needed;
    }

    /** Discards the read-ahead data, so that the next frame is read from the file again. */
    @Override
    public void discardReadAhead() {
        blockOffset += at + frameLength;
        at = 0;
        frameLength = 0;
        filled = 0;
        readAhead = INITIAL_BLOCK_BYTES;
    }

    /** Moves to a file offset, so that {@link #nextFrame()} reads the frame that starts there. */
    void seek(long offset) {
        long inBlock = offset - blockOffset;
        frameLength = 0;
        if (inBlock >= 0 && inBlock <= filled) {
            at = (int) inBlock;
        } else {
            blockOffset = offset;
            at = 0;
            filled = 0;
        }
    }

    /** Returns the 8 bytes at the current offset, or 0 beyond the end of the file. */
    long peek() throws IOException {
        if (filled - at < Long.BYTES && !fill(Long.BYTES)) {
            return 0;
        }
        return block.getLong(at);
    }

    @Override
    public long offset() {
        return blockOffset + at;
    }

    /** Returns the file offset at which the current frame ends. */
    long endOffset() {
        return blockOffset + at + frameLength;
    }

    @Override
    public RecordView record() {
        return record.wrap(block, at + FrameFormat.PREFIX_BYTES);
    }

    @Override
    public long sequence() {
        return format.sequence(block, at);
    }

    long forcedSequence() {
        return format.forcedSequence(block, at);
    }

    boolean isCloseMarker() {
        return format.isCloseMarker(block, at);
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
