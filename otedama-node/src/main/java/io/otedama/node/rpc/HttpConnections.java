package io.otedama.node.rpc;

import org.apache.hc.client5.http.config.ConnectionConfig;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.apache.hc.client5.http.impl.io.ManagedHttpClientConnectionFactory;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManager;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManagerBuilder;
import org.apache.hc.client5.http.ssl.DefaultClientTlsStrategy;
import org.apache.hc.client5.http.ssl.TlsSocketStrategy;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.util.TimeValue;
import org.apache.hc.core5.util.Timeout;
import org.jspecify.annotations.Nullable;

/** The HTTP connection pool for one daemon, with automatic retries, redirects and cookies disabled. Thread-safe. */
final class HttpConnections {
    /** Nodes drop a connection that was idle for 30 s; we drop it first. */
    private static final TimeValue KEEP_ALIVE = TimeValue.ofSeconds(20);

    private static final TimeValue CHECK_AFTER_IDLE = TimeValue.ofMilliseconds(500);

    /** Of several warm ones only the last is used, and the node drops the others. */
    private static final TimeValue CHECK_WARM_AFTER_IDLE = TimeValue.ofSeconds(10);

    /** A daemon sends about five short headers; a reverse proxy in front of it adds a few more. */
    private static final Http1Config HEADER_LIMITS = Http1Config.custom()
            .setMaxHeaderCount(100)
            .setMaxLineLength(8 * 1024)
            .build();

    private final PoolingHttpClientConnectionManager kept;
    private final CloseableHttpClient client;

    private @Nullable TlsSocketStrategy tls;

    /**
     * @param warm one is used every few seconds, and nobody looks first whether it still stands: that takes a millisecond
     */
    HttpConnections(RpcLimits limits, boolean warm) {
        ConnectionConfig connection = ConnectionConfig.custom()
                .setConnectTimeout(Timeout.of(limits.connectTimeout()))
                .setSocketTimeout(Timeout.of(limits.responseTimeout()))
                .setValidateAfterInactivity(warm ? CHECK_WARM_AFTER_IDLE : CHECK_AFTER_IDLE)
                .setTimeToLive(warm ? null : KEEP_ALIVE)
                .build();
        this.kept = PoolingHttpClientConnectionManagerBuilder.create()
                .setConnectionFactory(ManagedHttpClientConnectionFactory.builder()
                        .http1Config(HEADER_LIMITS)
                        .build())
                .setDefaultConnectionConfig(connection)
                .setTlsSocketStrategy((socket, host, port, attachment, context) ->
                        tls().upgrade(socket, host, port, attachment, context))
                .setMaxConnTotal(JsonRpcClient.MAX_CONNECTIONS)
                .setMaxConnPerRoute(JsonRpcClient.MAX_CONNECTIONS)
                .build();
        this.client = HttpClients.custom()
                .setConnectionManager(kept)
                .disableAutomaticRetries()
                .disableRedirectHandling()
                .disableCookieManagement()
                .setDefaultCookieSpecRegistry(name -> null) // else it reads the list of all public domains
                .disableContentCompression()
                .build();
    }

    /** Made for the first connection to a daemon behind TLS: it reads every certificate that Java trusts, and most daemons need none. */
    private synchronized TlsSocketStrategy tls() {
        if (tls == null) {
            tls = DefaultClientTlsStrategy.createDefault();
        }
        return tls;
    }

    CloseableHttpClient client() {
        return client;
    }

    /** The next call gets a new connection. */
    void dropIdle() {
        kept.closeIdle(TimeValue.ZERO_MILLISECONDS);
    }
}
