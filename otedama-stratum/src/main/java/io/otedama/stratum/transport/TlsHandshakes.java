package io.otedama.stratum.transport;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import io.otedama.error.PoolException;
import io.otedama.internal.Log;
import io.otedama.internal.Threads;
import io.otedama.spi.MetricsSink;
import io.otedama.spi.MetricsSink.Counter;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Server-side TLS 1.2 and 1.3. Handshake computations run on a dedicated thread, so that a connection flood does not
 * delay connected miners. Usable from any event loop.
 *
 * <p>Renegotiation is disabled by removing all cipher suites after the first handshake. A TLS 1.2 client could
 * otherwise use it to bypass the limits on connections and handshakes.
 *
 * <p>At most {@code maxInProgress} handshakes run at once. Beyond that, {@code handler()} returns null and the caller
 * should close the connection.
 */
public final class TlsHandshakes implements AutoCloseable {
    /** The default limit on concurrent handshakes. */
    public static final int MAX_IN_PROGRESS = 2_048;

    /** The upper bound of the handshake timeout. */
    public static final int HANDSHAKE_MILLIS = 10_000;

    /** The number of sessions cached for resumption without a full handshake. */
    private static final int CACHED_SESSIONS = 16_384;

    /** How long closing a connection waits for a client that is not reading. */
    private static final int CLOSE_NOTIFY_MILLIS = 1_000;

    private static final long CLOSE_TIMEOUT_MS = 5_000;
    private static final Log LOG = Log.of(TlsHandshakes.class);

    private final SslContext context;
    private final int maxInProgress;
    private final int handshakeMillis;
    private final AtomicInteger inProgress = new AtomicInteger();
    private final ThreadPoolExecutor executor;
    private final Counter succeeded;
    private final Counter failed;

    /**
     * @param name the prefix of the thread name
     * @param keys supplies the certificate for each handshake
     * @param handshakeMillis the handshake timeout, capped at {@value #HANDSHAKE_MILLIS}
     * @throws PoolException if this JVM does not support TLS
     */
    public TlsHandshakes(String name, KeyManager keys, int maxInProgress, int handshakeMillis, MetricsSink metrics) {
        try {
            context = SslContextBuilder.forServer(keys)
                    .sslProvider(SslProvider.JDK)
                    .protocols("TLSv1.3", "TLSv1.2")
                    .sessionCacheSize(CACHED_SESSIONS)
                    .build();
        } catch (SSLException e) {
            throw new PoolException("TLS cannot be used: " + e.getMessage(), e);
        }
        this.maxInProgress = maxInProgress;
        this.handshakeMillis = Math.min(handshakeMillis, HANDSHAKE_MILLIS);
        this.succeeded = metrics.counter("stratum.tls.handshakes", "TLS handshakes that succeeded");
        this.failed =
                metrics.counter("stratum.tls.failed", "TLS handshakes that failed or exceeded the concurrency limit");
        this.executor = Threads.pool(name + "-tls", 1, maxInProgress);
    }

    /**
     * Creates the handler for a new handshake. Add it before the protocol's handlers.
     *
     * @return null if too many handshakes are in progress
     */
    public @Nullable SslHandler handler(ByteBufAllocator allocator, ConnectionMemory memory) {
        if (inProgress.incrementAndGet() > maxInProgress) {
            inProgress.decrementAndGet();
            failed.increment();
            return null;
        }
        SslHandler handler = new ChargedTlsHandler(context.newEngine(allocator), executor, memory);
        handler.setHandshakeTimeoutMillis(handshakeMillis);
        handler.setCloseNotifyFlushTimeoutMillis(CLOSE_NOTIFY_MILLIS);
        handler.handshakeFuture().addListener(result -> {
            inProgress.decrementAndGet();
            (result.isSuccess() ? succeeded : failed).increment();
            if (result.isSuccess()) {
                disableRenegotiation(handler.engine());
            }
        });
        return handler;
    }

    /**
     * Disables TLS 1.2 renegotiation. TLS 1.3 is unaffected: its session tickets and key updates use the negotiated
     * cipher suite, not this list.
     */
    private static void disableRenegotiation(SSLEngine engine) {
        engine.setEnabledCipherSuites(new String[0]);
    }

    /** Returns the number of handshakes in progress. */
    int inProgress() {
        return inProgress.get();
    }

    @Override
    public void close() {
        executor.shutdownNow();
        if (!Threads.shutdownAndWait(executor, CLOSE_TIMEOUT_MS)) {
            LOG.warn("a TLS handshake was still running at shutdown");
        }
    }
}
