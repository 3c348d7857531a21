package io.otedama.stratum.loop;

import io.netty.channel.EventLoop;
import io.netty.util.concurrent.ScheduledFuture;
import io.otedama.internal.Threads;
import io.otedama.session.IngressLane;
import io.otedama.session.MinerSession;
import io.otedama.session.ReplyQueue;
import io.otedama.session.ShareSubmission;
import io.otedama.share.ShareVerdict;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.agrona.BitUtil;
import org.jspecify.annotations.Nullable;

/**
 * The state of one server event loop: the queue (lane) through which it passes shares to the engine, its connections
 * and their current job. Confined to the loop's thread, except for the constructor, {@link #start}, {@link #offer},
 * {@link #close} and {@link #execute}. A connection that throws is closed without affecting the others.
 *
 * <ul>
 *   <li>When the share pipeline wakes the loop, it delivers the verdicts to their connections, flushes each once, and
 *       retries the connections that were paused.
 *   <li>When the job thread offers a job, the loop writes it to every connection and flushes each once.
 *   <li>Timers check for timeouts every second, run vardiff every five seconds, and retry paused connections every
 *       millisecond.
 * </ul>
 */
public abstract class MinerLoop<J extends LoopJob> {
    /** The interval between timeout checks. */
    static final long TICK_MILLIS = 1_000;

    /** The interval at which vardiff checks idle sessions for a lower difficulty. */
    static final long SESSION_TICK_NS = 5_000_000_000L;

    private static final long RETRY_MILLIS = 1;

    /** How long a closing loop waits for outstanding verdicts. */
    private static final long DRAIN_TIMEOUT_NS = 1_000_000_000L;

    private final EventLoop eventLoop;
    private final ServerContext context;
    private final ReplyQueue replies;
    private final IngressLane lane;
    private final ShareBatch shareBatch;
    private final List<LoopConnection<J>> connections = new ArrayList<>();
    private final ArrayDeque<LoopConnection<J>> waiting = new ArrayDeque<>();

    private @Nullable J current;
    private @Nullable ScheduledFuture<?> tick;
    private @Nullable ScheduledFuture<?> retry;
    private long nowNs;
    private long sessionTickNs;
    private boolean closed;

    /** The size of the connection list, readable from other threads. */
    private volatile int openConnections;

    protected MinerLoop(EventLoop eventLoop, ServerContext context) {
        this.eventLoop = eventLoop;
        this.context = context;
        Runnable drain = this::drain;
        this.replies = new ReplyQueue(
                BitUtil.findNextPositivePowerOfTwo(context.ingress().replyCapacity()), () -> wakeUp(drain));
        this.lane = context.ingress().openLane(replies);
        this.shareBatch = new ShareBatch(lane, this::execute);
        this.nowNs = context.clock().nanoTime();
        this.sessionTickNs = nowNs;
    }

    private void wakeUp(Runnable drain) {
        if (!execute(drain)) {
            replies.close(); // The event loop has shut down, so no verdict can be delivered.
        }
    }

    /** Starts the timer. */
    void start() {
        tick = eventLoop.scheduleAtFixedRate(this::tick, TICK_MILLIS, TICK_MILLIS, TimeUnit.MILLISECONDS);
    }

    public final ServerContext context() {
        return context;
    }

    public final IngressLane lane() {
        return lane;
    }

    /** Returns the latest job for all sessions, or null before the first job. */
    public final @Nullable J currentJob() {
        return current;
    }

    final ShareBatch shareBatch() {
        return shareBatch;
    }

    /** Returns the time at which the current event loop turn started. */
    public final long nowNs() {
        return nowNs;
    }

    /** Reads the clock at the start of an event loop turn and returns the time. */
    public final long beginTurn() {
        nowNs = context.clock().nanoTime();
        return nowNs;
    }

    /** Runs the task on the event loop. Returns false if the loop has shut down. Thread-safe. */
    public final boolean execute(Runnable task) {
        return Threads.offer(eventLoop, task);
    }

    // ---- connections

    /** Thread-safe. */
    final int openConnections() {
        return openConnections;
    }

    void add(LoopConnection<J> connection) {
        connection.index = connections.size();
        connections.add(connection);
        openConnections = connections.size();
    }

    void remove(LoopConnection<J> connection) {
        LoopConnection<J> last = connections.remove(connections.size() - 1);
        if (!last.equals(connection)) {
            connections.set(connection.index, last);
            last.index = connection.index;
        }
        openConnections = connections.size();
    }

    /** Schedules retries for a connection that is paused by the rate limit or a full ring buffer. */
    void retryLater(LoopConnection<J> connection) {
        if (!connection.awaitingRetry) {
            connection.awaitingRetry = true;
            waiting.addLast(connection);
            if (retry == null) {
                retry = eventLoop.scheduleAtFixedRate(
                        this::retryWaiting, RETRY_MILLIS, RETRY_MILLIS, TimeUnit.MILLISECONDS);
            }
        }
    }

    private void retryWaiting() {
        beginTurn();
        for (int remaining = waiting.size(); remaining > 0; remaining--) {
            LoopConnection<J> connection = waiting.removeFirst();
            if (retryConnection(connection)) {
                connection.awaitingRetry = false;
            } else {
                waiting.addLast(connection);
            }
        }
        if (waiting.isEmpty() && retry != null) {
            retry.cancel(false);
            retry = null;
        }
    }

    private boolean retryConnection(LoopConnection<J> connection) {
        try {
            return connection.retry();
        } catch (RuntimeException | Error e) {
            connection.fail(e);
            return true;
        }
    }

    private void drain() {
        beginTurn();
        replies.drain();
        if (!waiting.isEmpty()) {
            retryWaiting();
        }
    }

    private void tick() {
        long now = beginTurn();
        boolean tickSessions = now - sessionTickNs >= SESSION_TICK_NS;
        if (tickSessions) {
            sessionTickNs = now;
        }
        forEachConnection(connection -> connection.onTick(now, tickSessions));
    }

    /** Applies an action to every connection. Iterates backwards, because the action may close the connection. */
    private void forEachConnection(Consumer<LoopConnection<J>> action) {
        for (int i = connections.size() - 1; i >= 0; i--) {
            LoopConnection<J> connection = connections.get(i);
            try {
                action.accept(connection);
            } catch (RuntimeException | Error e) {
                connection.fail(e);
            }
        }
    }

    // ---- jobs

    /** Queues a job for delivery and takes ownership of one reference to it. Called on the job thread. */
    void offer(J job, Runnable onWritten) {
        if (!execute(() -> {
            deliver(job);
            onWritten.run();
        })) {
            job.release();
        }
    }

    private void deliver(J job) {
        J previous = current;
        boolean outdated =
                previous != null && previous.job().number() >= job.job().number();
        if (closed || (outdated && job.isForAllSessions())) {
            job.release();
            return;
        }
        if (job.isForAllSessions()) {
            current = job;
        }
        beginTurn();
        forEachConnection(connection -> connection.onJob(job));
        if (!job.isForAllSessions()) {
            job.release();
        } else if (previous != null) {
            previous.release();
        }
    }

    // ---- shutdown

    /** Asks every miner to reconnect, each after a random delay below {@code spreadMillis}. */
    @SuppressWarnings("FutureReturnValueIgnored") // A reconnect request that is never sent does no harm.
    void requestReconnect(int spreadMillis) {
        for (LoopConnection<J> connection : connections) {
            int delay = ThreadLocalRandom.current().nextInt(spreadMillis);
            eventLoop.schedule(connection::requestReconnect, delay, TimeUnit.MILLISECONDS);
        }
    }

    /** Delivers the verdicts that have arrived, then closes all connections. */
    void disconnectAll() {
        replies.drain();
        forEachConnection(LoopConnection::close);
    }

    /**
     * Stops reading, responds to the requests already read, then closes all connections and finally the lane.
     * Thread-safe.
     *
     * @return a future that completes when everything is closed
     */
    CompletableFuture<Void> close() {
        CompletableFuture<Void> done = new CompletableFuture<>();
        boolean accepted = execute(() -> {
            closed = true;
            connections.forEach(LoopConnection::stopReading);
            finishClose(done, System.nanoTime() + DRAIN_TIMEOUT_NS);
        });
        return accepted ? done : CompletableFuture.completedFuture(null);
    }

    /**
     * Waits until the deadline for outstanding verdicts, which expensive hashes can delay, then closes the connections
     * and the lane.
     */
    private void finishClose(CompletableFuture<Void> done, long deadlineNs) {
        drain();
        if (System.nanoTime() - deadlineNs < 0 && connections.stream().anyMatch(LoopConnection::hasInFlightSubmits)) {
            var unused = eventLoop.schedule(() -> finishClose(done, deadlineNs), RETRY_MILLIS, TimeUnit.MILLISECONDS);
            return;
        }
        replies.close();
        for (ScheduledFuture<?> timer : new ScheduledFuture<?>[] {tick, retry}) {
            if (timer != null) {
                timer.cancel(false);
            }
        }
        forEachConnection(LoopConnection::close);
        if (current != null) {
            current.release();
            current = null;
        }
        closeLane(done);
    }

    private void closeLane(CompletableFuture<Void> done) {
        if (connections.isEmpty()) {
            lane.close();
            done.complete(null);
        } else {
            eventLoop.execute(() -> closeLane(done)); // A closed socket is deregistered one event loop turn later.
        }
    }

    /**
     * Batches the shares of one event loop turn before waking the engine, so that one fsync covers them all. A long
     * turn is split into several batches. Confined to the event loop.
     *
     * <p>The engine is woken at the end of the turn, or as soon as {@value #MAX_SHARES} shares are queued.
     */
    static final class ShareBatch {
        /** The maximum number of shares to queue before waking the engine, which writes them while the loop reads on. */
        static final int MAX_SHARES = 16;

        private final IngressLane lane;
        private final Predicate<Runnable> endOfTurn;
        private final Runnable end = this::end;
        private int shares;
        private boolean endScheduled;

        /**
         * @param endOfTurn schedules a task to run after the loop has served its sockets; returns false if the loop no
         *     longer accepts tasks
         */
        ShareBatch(IngressLane lane, Predicate<Runnable> endOfTurn) {
            this.lane = lane;
            this.endOfTurn = endOfTurn;
        }

        /** Submits a share to the engine and reports the outcome to the connection's rate limiter. */
        ShareVerdict submit(MinerSession session, ShareSubmission share, RequestRateLimiter rateLimiter, long nowNs) {
            countShare();
            share.aboveLimit = rateLimiter.isExceeded();
            share.isSolution = false;
            ShareVerdict verdict = lane.submit(session, share);
            share.aboveLimit = false;
            rateLimiter.onShare(verdict, share.isSolution, nowNs);
            return verdict;
        }

        /** Adds a share to the batch. Call before submitting it. */
        void countShare() {
            if (shares == 0) {
                lane.beginTurn();
                endScheduled = endScheduled || endOfTurn.test(end);
            }
            if (++shares == MAX_SHARES || !endScheduled) {
                shares = 0;
                lane.endTurn();
            }
        }

        private void end() {
            endScheduled = false;
            shares = 0;
            lane.endTurn();
        }
    }
}
