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
     * Opens a lane into the engine for each loop.
     *
     * @param protocol short name in lower case
     * @param toLoop makes this protocol's loop
     */
    protected MinerService(
            String protocol, ServerContext terms, List<EventLoop> eventLoops, Function<EventLoop, L> toLoop) {
        this.protocol = protocol;
        this.terms = terms;
        for (EventLoop eventLoop : eventLoops) {
            loops.put(eventLoop, toLoop.apply(eventLoop));
        }
    }

    /** Connections open now that speak this. Thread-safe. */
    public final int connections() {
        return loops.values().stream().mapToInt(MinerLoop::openConnections).sum();
    }

    /** Encodes a job for all connections; held once by the caller. */
    protected abstract J encode(MiningJob job);

    /** Gives an admitted connection to the protocol, on its event loop; closes it when the service has ended. */
    @SuppressWarnings("FutureReturnValueIgnored") // nobody waits for the end of a connection that never was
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

    /** Measures from now until each loop has run the result, which says that it has written the job. */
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
                terms.metrics().fanOutLatency.record(tookNs); // last: who sees it counted finds it recorded
            }
        };
    }

    /** Asks all miners to connect again, spread evenly over a time so that they do not come all at once. */
    public final void askToReconnect(int spreadMillis) {
        for (L loop : loops.values()) {
            loop.execute(() -> loop.askToReconnect(spreadMillis));
        }
    }

    /** Answers what can be answered, then ends every connection. New ones are served. Thread-safe. */
    public final void dismiss() {
        for (L loop : loops.values()) {
            loop.execute(loop::dismiss);
        }
    }

    /** Answers what can be answered, then ends every connection and lane. Called once, from outside the loops. */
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
