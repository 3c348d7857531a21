package io.otedama.stratum.transport;

import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;

/**
 * Splits inbound bytes into lines, directly from the read buffer. Lines end in LF or CRLF, and empty ones are skipped.
 * Only an incomplete line, or lines that the sink is not ready for, are copied. One instance per connection, confined
 * to the event loop.
 *
 * <p>Those bytes are kept in a pending buffer. The next read is appended to them, and decoding continues from there.
 */
public final class LineDecoder {
    private static final byte LF = '\n';
    private static final byte CR = '\r';

    /** The result of decoding. */
    public enum Outcome {
        OK,
        /** A line exceeds the limit; none of it was parsed. */
        LINE_TOO_LONG,
        /** The pending bytes exceed the limit. */
        TOO_MUCH_PENDING
    }

    private final int maxLineBytes;
    private final int maxPendingBytes;
    private final byte[] line;
    private @Nullable ByteBuf pending;
    private int scannedBytes;

    /** @param line a buffer for the longest allowed line; may be shared by the connections of one event loop */
    public LineDecoder(int maxLineBytes, int maxPendingBytes, byte[] line) {
        if (line.length < maxLineBytes) {
            throw new IllegalArgumentException("the buffer is too small for a line of " + maxLineBytes + " bytes");
        }
        this.maxLineBytes = maxLineBytes;
        this.maxPendingBytes = maxPendingBytes;
        this.line = line;
    }

    /**
     * Decodes received bytes and releases {@code in}. After any outcome other than OK, the connection must be closed.
     */
    public Outcome feed(ByteBuf in, LineSink sink) {
        try {
            ByteBuf buffered = pending;
            if (buffered != null) {
                if (buffered.readableBytes() + in.readableBytes() > maxPendingBytes) {
                    return Outcome.TOO_MUCH_PENDING;
                }
                buffered.writeBytes(in);
                return resume(sink);
            }
            Outcome outcome = decode(in, sink);
            if (outcome == Outcome.OK && in.isReadable()) {
                if (in.readableBytes() > maxPendingBytes) {
                    return Outcome.TOO_MUCH_PENDING;
                }
                pending = in.alloc().buffer(in.readableBytes()).writeBytes(in);
            }
            return outcome;
        } finally {
            in.release();
        }
    }

    /** Resumes decoding the pending bytes. */
    public Outcome resume(LineSink sink) {
        ByteBuf buffered = pending;
        if (buffered == null) {
            return Outcome.OK;
        }
        Outcome outcome = decode(buffered, sink);
        if (buffered.isReadable()) {
            buffered.discardSomeReadBytes();
        } else {
            release();
        }
        return outcome;
    }

    /** Returns the number of bytes that have not been decoded yet. */
    public int pendingBytes() {
        return pending == null ? 0 : pending.readableBytes();
    }

    /** Returns the size of the buffer that holds them. */
    public int heldBytes() {
        return pending == null ? 0 : pending.capacity();
    }

    /** Releases the pending bytes. Call when the connection has closed. */
    public void release() {
        if (pending != null) {
            pending.release();
            pending = null;
        }
        scannedBytes = 0;
    }

    private Outcome decode(ByteBuf in, LineSink sink) {
        while (sink.isReady()) {
            int start = in.readerIndex();
            int end = in.indexOf(start + scannedBytes, in.writerIndex(), LF);
            if (end < 0) {
                scannedBytes = in.readableBytes();
                return scannedBytes > maxLineBytes ? Outcome.LINE_TOO_LONG : Outcome.OK;
            }
            scannedBytes = 0;
            int length = end - start;
            if (length > maxLineBytes) {
                return Outcome.LINE_TOO_LONG;
            }
            in.getBytes(start, line, 0, length);
            in.readerIndex(end + 1);
            if (length > 0 && line[length - 1] == CR) {
                length--;
            }
            if (length > 0) {
                sink.onLine(line, length);
            }
        }
        return Outcome.OK;
    }
}
