package io.otedama.monero.rpc;

import java.io.IOException;
import java.net.Socket;
import org.apache.hc.client5.http.impl.io.DefaultHttpResponseParserFactory;
import org.apache.hc.client5.http.io.ManagedHttpClientConnection;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.io.DefaultBHttpClientConnection;
import org.apache.hc.core5.http.impl.io.SocketHolder;
import org.jspecify.annotations.Nullable;

/**
 * A connection that never logs its traffic. HttpClient's own logs every header and byte at DEBUG, the level of an
 * unconfigured Logback, and would reveal the authorization header and the wallet's transactions. Not thread-safe.
 */
final class UnloggedConnection extends DefaultBHttpClientConnection implements ManagedHttpClientConnection {
    /** @param socket null if the connection pool binds one later */
    UnloggedConnection(@Nullable Socket socket) throws IOException {
        super(Http1Config.DEFAULT, null, null, null, null, null, DefaultHttpResponseParserFactory.INSTANCE);
        if (socket != null) {
            bind(socket);
        }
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
