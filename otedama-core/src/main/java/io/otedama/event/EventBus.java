package io.otedama.event;

import io.otedama.annotation.Internal;
import io.otedama.error.ErrorHandler;
import io.otedama.internal.Threads;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;

/**
 * Delivers pool events to listeners on a single thread. Thread-safe. Publishing never blocks: if listeners fall behind,
 * events are dropped.
 */
@Internal
public final class EventBus implements AutoCloseable {
    /** The queue's capacity. Further events are dropped and reported to the error handler. */
    public static final int MAX_WAITING = 4096;

    /** The separate capacity for logins and disconnects, so that a wave of reconnects cannot displace a found block. */
    public static final int MAX_WAITING_OF_MINERS = 65_536;

    private static final long CLOSE_WAIT_MS = 2_000;
    private static final long LINGER_NS = 10_000_000;

    private final List<PoolListener> listeners = new CopyOnWriteArrayList<>();
    private final ErrorHandler errors;
    private final ThreadPoolExecutor thread = Threads.pool("otedama-events", 1, MAX_WAITING + MAX_WAITING_OF_MINERS);
    private final Semaphore room = new Semaphore(MAX_WAITING);
    private final Semaphore roomForMiners = new Semaphore(MAX_WAITING_OF_MINERS);
    private final AtomicBoolean minerDropReported = new AtomicBoolean();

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
        Semaphore capacity = event instanceof PoolEvent.MinerEvent ? roomForMiners : room;
        if (!capacity.tryAcquire()) {
            reportDropped(event);
            return;
        }
        try {
            thread.execute(() -> {
                capacity.release();
                deliver(event);
                lingerAfter(event);
            });
        } catch (RejectedExecutionException closed) {
            capacity.release();
        }
    }

    /**
     * Logins come in waves. Waking this thread for each would cost the event loops a system call and a context switch
     * per login, so it pauses and then delivers those that have gathered.
     */
    private void lingerAfter(PoolEvent event) {
        if (event instanceof PoolEvent.MinerEvent && thread.getQueue().isEmpty()) {
            LockSupport.parkNanos(LINGER_NS);
        }
    }

    /** Logins come by the thousand, so their loss is reported once until the listeners have caught up. */
    private void reportDropped(PoolEvent event) {
        boolean ofMiner = event instanceof PoolEvent.MinerEvent;
        if (!ofMiner || minerDropReported.compareAndSet(false, true)) {
            errors.onError(
                    "events: listeners are " + (ofMiner ? MAX_WAITING_OF_MINERS : MAX_WAITING)
                            + " events behind, dropped " + (ofMiner ? "logins and disconnects" : event),
                    new RejectedExecutionException("the event queue is full; make the listeners faster"),
                    false);
        }
    }

    private void deliver(PoolEvent event) {
        if (roomForMiners.availablePermits() == MAX_WAITING_OF_MINERS) {
            minerDropReported.set(false);
        }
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
