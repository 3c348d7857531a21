package io.otedama.bench.bare;

import io.netty.channel.EventLoop;
import io.otedama.stratum.transport.EventLoops;
import io.otedama.stratum.transport.StratumLimits;
import io.otedama.stratum.transport.TcpListener;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A minimal Stratum server with the same sockets, event loops and options as Otedama's, as a baseline. It serves until
 * {@link #close}. Thread-safe.
 */
final class BareServer implements AutoCloseable {
    private static final int ACCEPT_THREADS = 2;
    private static final int BACKLOG = 4_096;

    private final BareConfig config;
    private final EventLoops loops;
    private final TcpListener listener;
    private final InetSocketAddress address;
    private final Map<EventLoop, BareLoop> states = new HashMap<>();
    private final AtomicInteger nextExtranonce1 = new AtomicInteger();
    private final AtomicInteger nextJob = new AtomicInteger();

    /**
     * Starts the server.
     *
     * @throws io.otedama.error.ConfigurationException if the address cannot be used
     */
    BareServer(BareConfig config) {
        this.config = config;
        loops = new EventLoops("bare", ACCEPT_THREADS, config.loops(), true);
        listener =
                new TcpListener(loops, StratumLimits.defaults(), new TcpListener.SocketOptions("listen", BACKLOG, 0));
        BareJob first = new BareJob(nextJob.incrementAndGet(), config);
        loops.loops().forEach(loop -> states.put(loop, new BareLoop(config, first)));
        address = listener.bind(config.listen(), (channel, from) -> {
            BareLoop loop = Objects.requireNonNull(states.get(channel.eventLoop()));
            channel.pipeline().addLast(new BareConnection(loop, channel, nextExtranonce1.incrementAndGet()));
        });
        long intervalNs = config.jobEvery().toNanos();
        if (intervalNs > 0) {
            var unused = loops.loops()
                    .get(0)
                    .scheduleAtFixedRate(this::newJob, intervalNs, intervalNs, TimeUnit.NANOSECONDS);
        }
    }

    /** Sends a new job to all miners. Shares for the previous job are rejected from then on. */
    void newJob() {
        BareJob job = new BareJob(nextJob.incrementAndGet(), config);
        states.forEach((loop, state) -> loop.execute(() -> state.deliver(job)));
    }

    /** Returns the bound address, with the actual port. */
    InetSocketAddress localAddress() {
        return address;
    }

    /** Closes all connections and stops the threads. */
    @Override
    public void close() {
        listener.close();
        loops.close();
    }
}
