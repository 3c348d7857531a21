package io.otedama.stratum.loop;

import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.otedama.internal.Timeouts;
import io.otedama.metrics.FlightEvents;
import io.otedama.metrics.JobBroadcastEvent;
import io.otedama.spi.JobListener;
import io.otedama.spi.MetricsSink.Gauge;
import io.otedama.spi.MiningJob;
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
    private final ServerContext terms;
    private final Map<EventLoop, L> loops = new HashMap<>();
    private @Nullable Gauge open;
    private volatile boolean closed;

    /**
     * Opens a lane into the engine for each event loop.
     *
     * @param protocol the protocol's short name, in lower case
     * @param toLoop creates this protocol's loop for an event loop
     */
    protected MinerService(
            String protocol, ServerContext terms, List<EventLoop> eventLoops, Function<EventLoop, L> toLoop) {
        this.protocol = protocol;
        this.terms = terms;
        for (EventLoop eventLoop : eventLoops) {
            loops.put(eventLoop, toLoop.apply(eventLoop));
        }
    }

    /** Returns the number of open connections that use this protocol. Thread-safe. */
    public final int connections() {
        return loops.values().stream().mapToInt(MinerLoop::openConnections).sum();
    }

    /** Encodes a job once for all connections. The caller owns one reference to the result. */
    protected abstract J encode(MiningJob job);

    /**
     * Hands an admitted connection to the protocol, or closes it if the service is closed. Call on the connection's
     * event loop.
     */
    @SuppressWarnings("FutureReturnValueIgnored") // Nothing waits for a connection that was never served to close.
    protected final void takeOver(Channel channel, InetAddress address, Function<L, LoopConnection<J>> toConnection) {
        L loop = closed ? null : loops.get(channel.eventLoop());
        if (loop == null) {
            terms.gate().leave(address);
            channel.close();
        } else {
            channel.pipeline().addLast(toConnection.apply(loop));
        }
    }

    /** Listens for jobs and starts the timers. */
    public final void start() {
        loops.values().forEach(MinerLoop::start);
        open = terms.metrics().open(protocol, this::connections);
        terms.ingress().addJobListener(this);
        MiningJob job = terms.ingress().currentJob();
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
        Runnable written = measureFanOut(job);
        J encoded = encode(job);
        for (L loop : loops.values()) {
            encoded.retain();
            loop.offer(encoded, written);
        }
        encoded.release();
    }

    /**
     * Starts timing a job broadcast. Each loop runs the returned callback after writing the job, and the last one
     * records the latency.
     */
    @SuppressWarnings("removal")
    private Runnable measureFanOut(MiningJob job) {
        JobBroadcastEvent recording = FlightEvents.begin(JobBroadcastEvent::beginIfWanted);
        AtomicInteger left = new AtomicInteger(loops.size());
        long toldNs = terms.clock().nanoTime();
        return () -> {
            if (left.decrementAndGet() == 0) {
                long tookNs = terms.clock().nanoTime() - toldNs;
                if (recording != null) {
                    recording.end(job.number(), job.height(), job.purpose().name(), loops.size());
                }
                // Done last, so that the flight event exists by the time the metric is visible.
                terms.metrics().fanOutLatency.record(tookNs);
            }
        };
    }

    /** Asks all miners to reconnect, spread evenly over the given period to avoid a reconnect storm. */
    public final void askToReconnect(int spreadMillis) {
        for (L loop : loops.values()) {
            loop.execute(() -> loop.askToReconnect(spreadMillis));
        }
    }

    /**
     * Delivers the available verdicts, then closes every connection. New connections are still accepted. Thread-safe.
     */
    public final void dismiss() {
        for (L loop : loops.values()) {
            loop.execute(loop::dismiss);
        }
    }

    /**
     * Delivers the outstanding verdicts that arrive in time, then closes every connection and lane. Call once, from
     * outside the event loops.
     */
    @Override
    public final void close() {
        closed = true;
        if (open != null) {
            open.close();
        }
        CompletableFuture<?>[] ends =
                loops.values().stream().map(MinerLoop::close).toArray(CompletableFuture<?>[]::new);
        Timeouts.orElse(CompletableFuture.allOf(ends), TimeUnit.SECONDS.toMillis(CLOSE_SECONDS), null)
                .join();
    }
}
