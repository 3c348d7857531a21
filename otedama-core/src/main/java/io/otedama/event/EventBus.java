package io.otedama.event;

import io.otedama.annotation.Internal;
import io.otedama.error.ErrorHandler;
import io.otedama.internal.Threads;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;

/**
 * Delivers pool events to listeners on a single thread. Thread-safe. Publishing never blocks: if listeners fall behind,
 * events are dropped.
 */
@Internal
public final class EventBus implements AutoCloseable {
    /** The queue's capacity. Further events are dropped and reported to the error handler. */
    public static final int MAX_WAITING = 4096;

    private static final long CLOSE_WAIT_MS = 2_000;

    private final List<PoolListener> listeners = new CopyOnWriteArrayList<>();
    private final ErrorHandler errors;
    private final ThreadPoolExecutor thread = Threads.pool("otedama-events", 1, MAX_WAITING);

    public EventBus(ErrorHandler errors) {
        this.errors = errors;
    }

    public void add(PoolListener listener) {
        listeners.add(listener);
    }

    public void remove(PoolListener listener) {
        listeners.remove(listener);
    }

    /** Queues an event for delivery. Thread-safe. */
    public void publish(PoolEvent event) {
        if (listeners.isEmpty()) {
            return;
        }
        try {
            thread.execute(() -> deliver(event));
        } catch (RejectedExecutionException e) {
            if (!thread.isShutdown()) {
                errors.onError("events: listeners are " + MAX_WAITING + " events behind, dropped " + event, e, false);
            }
        }
    }

    private void deliver(PoolEvent event) {
        for (PoolListener listener : listeners) {
            errors.guard("listener " + listener.getClass().getName(), () -> listener.onEvent(event));
        }
    }

    /** Delivers the queued events, waiting up to two seconds, and stops the thread. */
    @Override
    public void close() {
        Threads.end(thread, CLOSE_WAIT_MS);
    }
}
