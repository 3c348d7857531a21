package io.otedama.event;

import io.otedama.error.ErrorHandler;
import io.otedama.internal.Log;
import io.otedama.internal.NamedCallback;
import io.otedama.internal.Plurals;
import io.otedama.internal.Threads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** The bounded queue and the thread of one group of the event bus's listeners. Thread-safe. */
final class EventQueue {
    static final int MAX_WAITING = 4096;
    static final int MAX_WAITING_OF_MINERS = 65_536;

    /** The capacity for worker events, and that for address changes. An outage or a bulk change causes thousands. */
    static final int MAX_WAITING_OF_ACCOUNTS = 65_536;

    private static final Log LOG = Log.of(EventBus.class);

    /** How many times {@link #close} checks for progress within its timeout. */
    private static final int CLOSE_STEPS = 30;

    private static final long LINGER_NS = 10_000_000;

    private final List<PoolListener> listeners = new CopyOnWriteArrayList<>();
    private final ErrorHandler errors;
    private final ThreadPoolExecutor executor;
    private final Semaphore permits = new Semaphore(MAX_WAITING);
    private final Semaphore minerEventPermits = new Semaphore(MAX_WAITING_OF_MINERS);
    private final Semaphore accountEventPermits = new Semaphore(MAX_WAITING_OF_ACCOUNTS);
    private final Semaphore workerEventPermits = new Semaphore(MAX_WAITING_OF_ACCOUNTS);
    private final AtomicBoolean minerDropReported = new AtomicBoolean();
    private final Duration closeTimeout;
    private final AtomicLong deliveries = new AtomicLong();
    private volatile @Nullable Thread deliveryThread;
    private volatile @Nullable Call current;

    private record Call(PoolListener listener, PoolEvent event, long sinceNs) {}

    EventQueue(String threadName, ErrorHandler errors, Duration closeTimeout) {
        this.executor = Threads.pool(threadName, 1, MAX_WAITING + MAX_WAITING_OF_MINERS + 2 * MAX_WAITING_OF_ACCOUNTS);
        this.errors = errors;
        this.closeTimeout = closeTimeout;
    }

    void add(PoolListener listener) {
        listeners.add(listener);
    }

    void remove(PoolListener listener) {
        listeners.remove(listener);
    }

    void publish(PoolEvent event) {
        if (listeners.isEmpty()) {
            return;
        }
        Semaphore capacity = capacityFor(event);
        if (!capacity.tryAcquire()) {
            reportDropped(event);
            return;
        }
        try {
            executor.execute(new Delivery(event, capacity));
        } catch (RejectedExecutionException closed) {
            capacity.release();
        }
    }

    private Semaphore capacityFor(PoolEvent event) {
        if (event instanceof PoolEvent.MinerEvent) {
            return minerEventPermits;
        }
        if (event instanceof PoolEvent.WorkerEvent) {
            return workerEventPermits;
        }
        return event instanceof PoolEvent.AccountEvent ? accountEventPermits : permits;
    }

    boolean hasRoomForWorkerEvents() {
        return MAX_WAITING_OF_ACCOUNTS - workerEventPermits.availablePermits() < MAX_WAITING;
    }

    /**
     * Pauses briefly after a login or disconnect, so that those that follow are delivered in a batch. Logins come in
     * waves, and waking this thread for each would cost the event loops a system call and a context switch per login.
     */
    private void lingerAfter(PoolEvent event) {
        if (event instanceof PoolEvent.MinerEvent && executor.getQueue().isEmpty()) {
            LockSupport.parkNanos(LINGER_NS);
        }
    }

    /**
     * Reports a dropped event. Logins come by the thousand, so their loss is reported only once until the listeners
     * have caught up.
     */
    private void reportDropped(PoolEvent event) {
        boolean isMinerEvent = event instanceof PoolEvent.MinerEvent;
        if (!isMinerEvent || minerDropReported.compareAndSet(false, true)) {
            int capacity = event instanceof PoolEvent.AccountEvent ? MAX_WAITING_OF_ACCOUNTS : MAX_WAITING;
            errors.onError(
                    "events: listeners are " + (isMinerEvent ? MAX_WAITING_OF_MINERS : capacity)
                            + " events behind, dropped " + (isMinerEvent ? "logins and disconnects" : event),
                    new RejectedExecutionException("the event queue is full; make the listeners faster"),
                    false);
        }
    }

    private void deliver(PoolEvent event) {
        if (minerEventPermits.availablePermits() == MAX_WAITING_OF_MINERS) {
            minerDropReported.set(false);
        }
        for (PoolListener listener : listeners) {
            current = new Call(listener, event, System.nanoTime());
            errors.guard("listener " + NamedCallback.nameOf(listener), () -> listener.onEvent(event));
        }
        current = null;
    }

    Optional<String> listenerBusyFor(Duration limit) {
        return Optional.ofNullable(current)
                .filter(call -> System.nanoTime() - call.sinceNs >= limit.toNanos())
                .map(call -> "listener " + NamedCallback.nameOf(call.listener) + " has not returned from "
                        + call.event.getClass().getSimpleName() + " for more than " + limit.toSeconds() + " s; "
                        + Plurals.count(executor.getQueue().size(), "event is", "events are") + " waiting");
    }

    boolean isCallerListener() {
        return Thread.currentThread().equals(deliveryThread);
    }

    void close() {
        List<Runnable> dropped = new ArrayList<>();
        long stepMs = closeTimeout.toMillis() / CLOSE_STEPS;
        int idleSteps = 0;
        boolean finished = false;
        for (int step = 0; step < CLOSE_STEPS && idleSteps < CLOSE_STEPS / 3 && !finished; step++) {
            if (step == CLOSE_STEPS * 2 / 3) {
                removeMinerEvents(dropped);
            }
            long before = deliveries.get();
            finished = Threads.shutdownAndWait(executor, stepMs);
            if (!finished && isListenerExiting()) {
                dropped.addAll(executor.shutdownNow());
                LOG.info("A listener is exiting the JVM; events not delivered: {}", countByType(dropped));
                return;
            }
            idleSteps = deliveries.get() == before ? idleSteps + 1 : 0;
        }
        dropped.addAll(executor.shutdownNow());
        if (!finished || !dropped.isEmpty()) {
            reportUndelivered(dropped, !finished);
        }
    }

    /** Such a listener never returns, and waits for the shutdown hooks, which may be waiting for this pool. */
    private boolean isListenerExiting() {
        Thread thread = deliveryThread;
        return thread != null
                && Arrays.stream(thread.getStackTrace())
                        .anyMatch(frame -> frame.getClassName().equals(Runtime.class.getName())
                                && frame.getMethodName().equals("exit"));
    }

    /**
     * Removes the queued logins and disconnects, which leaves the remaining time for blocks, payments and the pool's
     * final state.
     */
    private void removeMinerEvents(List<Runnable> removed) {
        for (Runnable task : executor.getQueue()) {
            if (((Delivery) task).event instanceof PoolEvent.MinerEvent && executor.remove(task)) {
                removed.add(task);
            }
        }
    }

    private static Map<String, Integer> countByType(List<Runnable> tasks) {
        Map<String, Integer> counts = new TreeMap<>();
        tasks.forEach(task -> counts.merge(((Delivery) task).event.getClass().getSimpleName(), 1, Integer::sum));
        return counts;
    }

    private void reportUndelivered(List<Runnable> dropped, boolean interrupted) {
        Map<String, Integer> counts = countByType(dropped);
        errors.onError(
                "events: the pool closed before the listeners caught up"
                        + (interrupted ? "; interrupted a listener" : "")
                        + (counts.isEmpty() ? "" : "; dropped " + counts),
                new TimeoutException("make the listeners faster, and read missed blocks and payments from query()"),
                false);
    }

    /** One queued event, which holds a permit of its queue capacity until it is delivered. */
    private final class Delivery implements Runnable {
        private final PoolEvent event;
        private final Semaphore capacity;

        Delivery(PoolEvent event, Semaphore capacity) {
            this.event = event;
            this.capacity = capacity;
        }

        @Override
        public void run() {
            deliveryThread = Thread.currentThread();
            capacity.release();
            deliver(event);
            deliveries.incrementAndGet();
            lingerAfter(event);
        }
    }
}
