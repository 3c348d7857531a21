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
        AdmissionQueue queue = queues.get(channel.eventLoop());
        if (queue == null) {
            throw new IllegalArgumentException(
                    channel + " is registered with an event loop that this server does not own");
        }
        queue.enter(channel);
    }

    private static final class AdmissionQueue {
        private final EventLoop loop;
        private final Queue<Channel> waiting = new ArrayDeque<>();

        AdmissionQueue(EventLoop loop) {
            this.loop = loop;
        }

        void enter(Channel channel) {
            channel.config().setAutoRead(false);
            waiting.add(channel);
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
                Channel channel = waiting.remove();
                if (channel.isOpen()) {
                    channel.config().setAutoRead(true);
                }
            }
            if (!waiting.isEmpty()) {
                scheduleNextBatch();
            }
        }
    }
}
