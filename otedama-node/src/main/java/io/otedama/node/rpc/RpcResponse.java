package io.otedama.node.rpc;

import io.otedama.internal.ResponseBudget;
import java.io.IOException;
import java.io.InputStream;
import java.net.SocketTimeoutException;
import java.util.Arrays;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.ContentTooLongException;
import org.apache.hc.core5.http.HttpEntity;

/**
 * An HTTP response, read completely within size and time limits.
 *
 * @param status HTTP status code
 */
@SuppressWarnings("ArrayRecordComponent") // never compared, and used for one call only
record RpcResponse(int status, byte[] body) {
    private static final int CHUNK_BYTES = 64 << 10;

    /**
     * Reads the whole response.
     *
     * @param deadlineNs the {@link System#nanoTime()} at which even a response that is still trickling in times out
     */
    static RpcResponse read(ClassicHttpResponse response, int limitBytes, long deadlineNs) throws IOException {
        int maxBytes = (int) Math.min(limitBytes, ResponseBudget.MAX_BYTES);
        HttpEntity entity = response.getEntity();
        if (entity == null) {
            return new RpcResponse(response.getCode(), new byte[0]);
        }
        if (entity.getContentLength() > maxBytes) {
            throw new ContentTooLongException("more than " + maxBytes + " bytes");
        }
        // Allocate the announced size, or a full block would be copied each time the buffer doubles.
        byte[] body = new byte[entity.getContentLength() < 0 ? CHUNK_BYTES : (int) entity.getContentLength()];
        int size = 0;
        InputStream in = entity.getContent();
        byte[] chunk = new byte[CHUNK_BYTES];
        for (int n = in.read(chunk); n >= 0; n = in.read(chunk)) {
            if (size + n > maxBytes) {
                throw new ContentTooLongException("more than " + maxBytes + " bytes");
            }
            if (System.nanoTime() - deadlineNs > 0) {
                throw new SocketTimeoutException("the response arrives too slowly");
            }
            body = size + n > body.length ? Arrays.copyOf(body, (int) Math.min(2L * (size + n), maxBytes)) : body;
            System.arraycopy(chunk, 0, body, size, n);
            size += n;
        }
        return new RpcResponse(response.getCode(), size == body.length ? body : Arrays.copyOf(body, size));
    }
}
