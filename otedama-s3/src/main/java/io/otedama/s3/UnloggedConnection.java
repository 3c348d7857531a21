package io.otedama.s3;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.Socket;
import org.apache.hc.client5.http.impl.io.DefaultHttpResponseParserFactory;
import org.apache.hc.client5.http.io.ManagedHttpClientConnection;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.io.DefaultBHttpClientConnection;
import org.apache.hc.core5.http.impl.io.SocketHolder;
import org.apache.hc.core5.io.CloseMode;
import org.jspecify.annotations.Nullable;

/**
 * A connection that never logs its traffic. HttpClient's own logs every header and byte at DEBUG, the level of an
 * unconfigured Logback, and would reveal the authorization header and the backup. Only {@code close} is thread-safe.
 */
final class UnloggedConnection extends DefaultBHttpClientConnection implements ManagedHttpClientConnection {
    private volatile boolean closed;

    /** @param socket null if the connection pool binds one later */
    UnloggedConnection(Http1Config limits, @Nullable Socket socket) throws IOException {
        super(limits, null, null, null, null, null, DefaultHttpResponseParserFactory.INSTANCE);
        if (socket != null) {
            bind(socket);
        }
    }

    /** A request that was aborted before it had a socket must not connect afterwards. */
    @Override
    public void bind(Socket socket) throws IOException {
        super.bind(socket);
        if (closed) {
            socket.close();
            throw new InterruptedIOException("the request was aborted");
        }
    }

    @Override
    public void close(CloseMode mode) {
        closed = true;
        super.close(mode);
    }

    @Override
    public @Nullable Socket getSocket() {
        SocketHolder bound = getSocketHolder();
        return bound == null ? null : bound.getSocket();
    }

    /** Nothing reads an idle socket, so it can keep its timeout. */
    @Override
    public void passivate() {}

    @Override
    public void activate() {}
}
