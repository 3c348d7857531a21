package io.otedama.stratum.loop;

import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.otedama.internal.Timeouts;
import io.otedama.metrics.FlightEvents;
import io.otedama.metrics.JobBroadcastEvent;
import io.otedama.spi.JobListener;
import io.otedama.spi.MetricsSink.Gauge;
import io.otedama.spi.MiningJob;
import io.otedama.stratum.transport.ConnectionMemory;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Serves one protocol on a set of event loops: takes over admitted connections and broadcasts jobs to them. It does
 * not listen on a socket itself.
 *
 * @param <J> a job as this protocol sends it
 * @param <L> this protocol's loop
 */
public abstract class MinerService<J extends LoopJob, L extends MinerLoop<J>> implements JobListener, AutoCloseable {
    private static final long CLOSE_SECONDS = 5;

    private final String protocol;
    private final ServerContext context;
    private final Map<EventLoop, L> loops = new HashMap<>();
    private @Nullable Gauge connectionGauge;
    private volatile boolean closed;

    /**
     * Opens a lane into the engine for each event loop.
     *
     * @param protocol the protocol's short name, in lower case
     * @param loopFactory creates this protocol's loop for an event loop
     */
    protected MinerService(
            String protocol, ServerContext context, List<EventLoop> eventLoops, Function<EventLoop, L> loopFactory) {
        this.protocol = protocol;
        this.context = context;
        for (EventLoop eventLoop : eventLoops) {
            loops.put(eventLoop, loopFactory.apply(eventLoop));
        }
    }

    /** Returns the number of open connections that use this protocol. Thread-safe. */
    public final int connections() {
        return loops.values().stream().mapToInt(MinerLoop::openConnections).sum();
    }

    /** Encodes a job once for all connections. The caller owns one reference to the result. */
    protected abstract J encode(MiningJob job);

    /**
     * Hands an admitted connection to the protocol, or closes it if the service is closed or has no memory for it. Call on the connection's
     * event loop.
     */
    @SuppressWarnings("FutureReturnValueIgnored") // Nothing waits for a connection that was never served to close.
    protected final void takeOver(
            Channel channel, InetAddress address, Function<L, LoopConnection<J>> connectionFactory) {
        L loop = closed ? null : loops.get(channel.eventLoop());
        if (loop == null || ConnectionMemory.of(channel, address, context.budget()) == null) {
            context.gate().leave(address);
            channel.close();
        } else {
            channel.pipeline().addLast(connectionFactory.apply(loop));
        }
    }

    /** Listens for jobs and starts the timers. */
    public final void start() {
        loops.values().forEach(MinerLoop::start);
        connectionGauge = context.metrics().registerConnectionGauge(protocol, this::connections);
        context.ingress().addJobListener(this);
        MiningJob job = context.ingress().currentJob();
        if (job != null) {
            onJob(job);
        }
    }

    /** Encodes the job once, then one task per event loop sends it to the loop's connections. */
    @Override
    public final void onJob(MiningJob job) {
        if (closed) {
            return;
        }
        Runnable onWritten = measureFanOut(job);
        J encoded = encode(job);
        for (L loop : loops.values()) {
            encoded.retain();
            loop.offer(encoded, onWritten);
        }
        encoded.release();
    }

    /**
     * Starts timing a job broadcast. Each loop runs the returned callback after writing the job, and the last one
     * records the latency.
     */
    private Runnable measureFanOut(MiningJob job) {
        JobBroadcastEvent recording = FlightEvents.begin(JobBroadcastEvent::beginIfWanted);
        AtomicInteger remainingLoops = new AtomicInteger(loops.size());
        long startNs = context.clock().nanoTime();
        return () -> {
            if (remainingLoops.decrementAndGet() == 0) {
                long elapsedNs = context.clock().nanoTime() - startNs;
                if (recording != null) {
                    recording.end(job.number(), job.height(), job.purpose().name(), loops.size());
                }
                // Done last, so that the flight event exists by the time the metric is visible.
                context.metrics().fanOutLatency.record(elapsedNs);
            }
        };
    }

    /** Asks all miners to reconnect, spread evenly over the given period to avoid a reconnect storm. */
    public final void requestReconnect(int spreadMillis) {
        for (L loop : loops.values()) {
            loop.execute(() -> loop.requestReconnect(spreadMillis));
        }
    }

    /**
     * Delivers the available verdicts, then closes every connection. New connections are still accepted. Thread-safe.
     */
    public final void disconnectAll() {
        for (L loop : loops.values()) {
            loop.execute(loop::disconnectAll);
        }
    }

    /**
     * Delivers the outstanding verdicts that arrive in time, then closes every connection and lane. Call once, from
     * outside the event loops.
     */
    @Override
    public final void close() {
        closed = true;
        if (connectionGauge != null) {
            connectionGauge.close();
        }
        CompletableFuture<?>[] closeFutures =
                loops.values().stream().map(MinerLoop::close).toArray(CompletableFuture<?>[]::new);
        Timeouts.orElse(CompletableFuture.allOf(closeFutures), TimeUnit.SECONDS.toMillis(CLOSE_SECONDS), null)
                .join();
        onClosed();
    }

    /** Releases what the protocol keeps beyond its connections. */
    protected void onClosed() {}
}
