package io.otedama.node.rpc;

import javax.net.ssl.SSLContext;
import org.apache.hc.client5.http.config.ConnectionConfig;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManager;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManagerBuilder;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.util.TimeValue;
import org.apache.hc.core5.util.Timeout;
import org.jspecify.annotations.Nullable;

/** The HTTP connection pool for one daemon. Its minimal client has no retries, redirects, cookies or compression. Thread-safe. */
final class HttpConnections {
    /** Nodes close a connection after 30 s of inactivity, so the client closes it first. */
    private static final TimeValue KEEP_ALIVE = TimeValue.ofSeconds(20);

    private static final TimeValue CHECK_AFTER_IDLE = TimeValue.ofMilliseconds(500);

    /** If there are several warm connections, only the most recent is reused, and the node closes the others. */
    private static final TimeValue CHECK_WARM_AFTER_IDLE = TimeValue.ofSeconds(10);

    /** A daemon sends about five short headers; a reverse proxy in front of it adds a few more. */
    private static final Http1Config HEADER_LIMITS = Http1Config.custom()
            .setMaxHeaderCount(100)
            .setMaxLineLength(8 * 1024)
            .build();

    private final PoolingHttpClientConnectionManager connectionManager;
    private final CloseableHttpClient client;

    /**
     * @param warm whether a connection is used every few seconds, so that the millisecond-long validation before each
     *     use can be skipped
     * @param signerTls see {@link NodeEndpoint#signer}; null for a daemon
     */
    @SuppressWarnings("deprecation") // see TlsSockets
    HttpConnections(RpcLimits limits, boolean warm, @Nullable SSLContext signerTls) {
        ConnectionConfig connection = ConnectionConfig.custom()
                .setConnectTimeout(Timeout.of(limits.connectTimeout()))
                .setSocketTimeout(Timeout.of(limits.responseTimeout()))
                .setValidateAfterInactivity(warm ? CHECK_WARM_AFTER_IDLE : CHECK_AFTER_IDLE)
                .setTimeToLive(warm ? null : KEEP_ALIVE)
                .build();
        this.connectionManager = PoolingHttpClientConnectionManagerBuilder.create()
                .setConnectionFactory(socket -> new UnloggedConnection(HEADER_LIMITS, socket))
                .setDefaultConnectionConfig(connection)
                .setSSLSocketFactory(new TlsSockets(signerTls))
                .setMaxConnTotal(JsonRpcClient.MAX_CONNECTIONS)
                .setMaxConnPerRoute(JsonRpcClient.MAX_CONNECTIONS)
                .build();
        this.client = HttpClients.createMinimal(connectionManager);
    }

    CloseableHttpClient client() {
        return client;
    }

    /** Closes all connections without waiting. */
    void close() {
        client.close(CloseMode.IMMEDIATE);
    }

    /** Closes idle connections, so that the next call opens a new one. */
    void closeIdle() {
        connectionManager.closeIdle(TimeValue.ZERO_MILLISECONDS);
    }
}
