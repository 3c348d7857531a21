package io.otedama.stratum.v2;

import io.netty.channel.Channel;
import io.otedama.internal.Log;
import io.otedama.internal.Threads;
import io.otedama.security.RepeatLog;
import io.otedama.security.TokenBucket;
import io.otedama.spi.PoolClock;
import io.otedama.stratum.v2.noise.HandshakeException;
import io.otedama.stratum.v2.noise.NoiseResponder;
import io.otedama.stratum.v2.noise.NoiseResponder.Response;
import io.otedama.stratum.v2.noise.ServerIdentity;
import java.security.SecureRandom;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * Runs Noise handshakes on a dedicated thread at a limited rate. A handshake costs several hundred times as much CPU
 * time as a share, so a connection flood must not run on the event loops of connected miners.
 *
 * <p>The client's first message waits in a bounded queue, and is rejected if that is full. The thread processes a
 * limited number per second and hands each response back to the connection's event loop.
 */
public final class NoiseHandshakes implements AutoCloseable {
    private static final Log LOG = Log.of(NoiseHandshakes.class);
    private static final long CLOSE_TIMEOUT_MS = 5_000;

    private final NoiseResponder responder;
    private final PoolClock clock;
    private final RepeatLog log;
    private final TokenBucket rateLimiter; // Used only on the handshake thread.
    private final ThreadPoolExecutor executor;

    public NoiseHandshakes(String name, ServerIdentity identity, Sv2Settings settings, PoolClock clock) {
        this.responder = new NoiseResponder(identity, new SecureRandom());
        this.clock = clock;
        this.log = new RepeatLog(LOG);
        int perSecond = settings.maxHandshakesPerSecond();
        this.rateLimiter = new TokenBucket(perSecond, perSecond, clock.nanoTime());
        this.executor = Threads.pool(name + "-handshakes", 1, settings.maxWaitingHandshakes());
    }

    /**
     * Queues a handshake. May be called from any event loop.
     *
     * @param firstAct the client's first message, 64 bytes; the caller must not use the array afterwards
     * @param onComplete receives the response on the event loop; if the handshake fails, the connection is closed instead
     * @return false if the queue is full, in which case the connection should be closed
     */
    public boolean submit(byte[] firstAct, Channel channel, Consumer<Response> onComplete) {
        return Threads.offer(executor, () -> respondWhenPermitted(firstAct, channel, onComplete));
    }

    private void respondWhenPermitted(byte[] firstAct, Channel channel, Consumer<Response> onComplete) {
        while (channel.isActive() && !executor.isShutdown()) {
            if (rateLimiter.tryTake(1, clock.nanoTime())) {
                runHandshake(firstAct, channel, onComplete);
                return;
            }
            LockSupport.parkNanos(this, rateLimiter.waitNs(1, clock.nanoTime()));
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The pipeline is notified of the close.
    private void runHandshake(byte[] firstAct, Channel channel, Consumer<Response> onComplete) {
        try {
            Response response = responder.respond(firstAct);
            if (!Threads.offer(channel.eventLoop(), () -> onComplete.accept(response))) {
                LOG.debug("Noise handshake dropped: the event loop of {} has stopped", channel);
            }
        } catch (LinkageError e) {
            log.error(
                    "library",
                    "Stratum V2 handshakes cannot work: a native library is missing or incompatible with this host",
                    e);
            channel.close();
        } catch (HandshakeException | RuntimeException e) {
            // Any 64 bytes are a valid key, so the peer is not at fault.
            log.error("handshake", "a Noise handshake failed unexpectedly", e);
            channel.close();
        }
    }

    @Override
    public void close() {
        executor.shutdownNow();
        if (!Threads.shutdownAndWait(executor, CLOSE_TIMEOUT_MS)) {
            LOG.warn("a Noise handshake was still running at shutdown");
        }
    }
}
