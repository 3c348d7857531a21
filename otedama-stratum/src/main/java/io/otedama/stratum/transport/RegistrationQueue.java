package io.otedama.stratum.transport;

import io.netty.channel.ChannelPromise;
import io.netty.channel.EventLoop;
import io.otedama.internal.Threads;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Registers accepted connections with one event loop, keeping at most one registration in the loop's task queue.
 * Thread-safe.
 *
 * <p>Share responses are delivered by tasks in that same first-in, first-out queue. If every accepted connection were
 * queued there, as Netty does by default, responses would wait behind thousands of them during a reconnect storm.
 */
final class RegistrationQueue {
    private final EventLoop loop;

    /** Bounded by the limit on open files, as each entry is an accepted socket. */
    private final Queue<ChannelPromise> waiting = new ConcurrentLinkedQueue<>();

    /**
     * The thread that increments this from zero, or decrements it to a value above zero, schedules the next
     * registration.
     */
    private final AtomicInteger unregistered = new AtomicInteger();

    private final Runnable task = this::run;

    RegistrationQueue(EventLoop loop) {
        this.loop = loop;
    }

    void add(ChannelPromise registration) {
        waiting.add(registration);
        if (unregistered.getAndIncrement() == 0 && !Threads.offer(loop, task)) {
            run();
        }
    }

    /**
     * Registers the next connection. A loop that has shut down accepts no tasks, so the remaining ones are then handled
     * here; Netty closes any that it cannot register.
     */
    private void run() {
        do {
            ChannelPromise next = waiting.remove();
            next.channel().unsafe().register(loop, next);
        } while (unregistered.decrementAndGet() > 0 && (loop.isShuttingDown() || !Threads.offer(loop, task)));
    }
}
