package io.otedama.stratum.transport;

import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import java.util.ArrayDeque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;

/**
 * Starts reading new connections a few at a time, so that a reconnect storm does not delay the miners that are already
 * connected.
 *
 * <p>Each turn of an event loop reads all admitted connections and then admits up to {@code PER_TURN} new ones.
 *
 * <p>A new connection is expensive: protocol detection, perhaps a TLS handshake, a session and the first job. Without
 * pacing, one turn would serve a thousand of them before reading a miner's share. Their input waits in the kernel
 * meanwhile. Each event loop has its own queue, confined to its thread.
 */
public final class NewConnectionLimit {
    /** The maximum number of new connections that start being read in one event loop turn. */
    public static final int PER_TURN = 8;

    private final IdentityHashMap<EventLoop, AdmissionQueue> queues = new IdentityHashMap<>();

    public NewConnectionLimit(List<? extends EventLoop> loops) {
        loops.forEach(loop -> queues.put(loop, new AdmissionQueue(loop)));
    }

    /** Suspends reading from a new connection until its turn comes. Call on its event loop. */
    public void enter(Channel channel) {
        enter(channel, () -> channel.config().setAutoRead(true));
    }

    /** Like {@link #enter(Channel)}, but runs {@code onTurn} instead of starting to read, if the connection is still open. */
    public void enter(Channel channel, Runnable onTurn) {
        AdmissionQueue queue = queues.get(channel.eventLoop());
        if (queue == null) {
            throw new IllegalArgumentException(
                    channel + " is registered with an event loop that this server does not own");
        }
        queue.enter(new Waiting(channel, onTurn));
    }

    private record Waiting(Channel channel, Runnable onTurn) {}

    private static final class AdmissionQueue {
        private final EventLoop loop;
        private final Queue<Waiting> waiting = new ArrayDeque<>();

        AdmissionQueue(EventLoop loop) {
            this.loop = loop;
        }

        void enter(Waiting connection) {
            connection.channel.config().setAutoRead(false);
            waiting.add(connection);
            if (waiting.size() == 1) {
                scheduleNextBatch();
            }
        }

        /**
         * Schedules the next batch. {@code execute()} would run it in this turn; a scheduled task runs in the next
         * turn, after I/O.
         */
        private void scheduleNextBatch() {
            var unused = loop.schedule(this::admitBatch, 1, TimeUnit.NANOSECONDS);
        }

        private void admitBatch() {
            for (int i = 0; i < PER_TURN && !waiting.isEmpty(); i++) {
                Waiting next = waiting.remove();
                if (next.channel.isOpen()) {
                    next.onTurn.run();
                }
            }
            if (!waiting.isEmpty()) {
                scheduleNextBatch();
            }
        }
    }
}
