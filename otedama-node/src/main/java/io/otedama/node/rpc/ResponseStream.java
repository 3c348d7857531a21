package io.otedama.node.rpc;

import java.io.IOException;
import java.io.InputStream;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import org.apache.hc.core5.http.ContentTooLongException;

/**
 * The body of an HTTP response, limited in size and time. It keeps the first bytes for error messages, and leaves the
 * connection open when it is closed. Not thread-safe.
 */
final class ResponseStream extends InputStream {
    /** Enough for a signer's reason with its remedy. */
    private static final int HEAD_BYTES = 1_024;

    private final InputStream body;
    private final long maxBytes;
    private final long deadlineNs;
    private final byte[] head = new byte[HEAD_BYTES];
    private long length;
    private long exemptBytes;

    /** @param deadlineNs the {@link System#nanoTime()} at which even a response that is still trickling in times out */
    ResponseStream(InputStream body, long maxBytes, long deadlineNs) {
        this.body = body;
        this.maxBytes = maxBytes;
        this.deadlineNs = deadlineNs;
    }

    static void requireAtMost(long maxBytes, long bytes) throws ContentTooLongException {
        if (bytes > maxBytes) {
            throw new ContentTooLongException("more than " + maxBytes + " bytes");
        }
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] target, int offset, int maxCount) throws IOException {
        int count = body.read(target, offset, maxCount);
        if (count > 0) {
            requireAtMost(maxBytes, length + count - exemptBytes);
            if (System.nanoTime() - deadlineNs > 0) {
                throw new SocketTimeoutException("the response arrives too slowly");
            }
            if (length < head.length) {
                System.arraycopy(target, offset, head, (int) length, Math.min(count, head.length - (int) length));
            }
            length += count;
        }
        return count;
    }

    /** Leaves bytes that the reader has discarded out of the size limit. */
    void exempt(int bytes) {
        exemptBytes += bytes;
    }

    /** Returns the number of bytes read so far. */
    long length() {
        return length;
    }

    /** Returns the first bytes as one line of text. */
    String excerpt() {
        return firstBytes(RpcMessage.MAX_EXCERPT);
    }

    /** Like {@link #excerpt}, with all bytes that were kept. */
    String longExcerpt() {
        return firstBytes(HEAD_BYTES);
    }

    private String firstBytes(int count) {
        return RpcMessage.oneLine(new String(head, 0, (int) Math.min(length, count), StandardCharsets.UTF_8));
    }
}
