package io.otedama.pipeline;

import com.lmax.disruptor.AlertException;
import com.lmax.disruptor.Sequence;
import com.lmax.disruptor.SequenceBarrier;
import com.lmax.disruptor.WaitStrategy;
import java.lang.invoke.VarHandle;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A blocking Disruptor wait strategy tuned for group commit. It differs from the standard one in four ways:
 *
 * <ul>
 *   <li>A publisher takes the lock only if a consumer is asleep.
 *   <li>A publisher may {@link #hold} the wake-up until {@link #release}, so that one fsync covers a larger batch.
 *   <li>Under load, the first stage starts a batch at most every {@value #BATCH_INTERVAL_NS} ns, unless it is large enough sooner.
 *   <li>A stage that waits for the previous stage spins briefly and then parks, instead of spinning for a whole fsync.
 * </ul>
 */
final class PatientWaitStrategy implements WaitStrategy {
    private static final int SPINS = 100;
    private static final long PARK_NS = 20_000;

    /**
     * The shortest time between the starts of two batches under load. Back-to-back fsyncs cost far more CPU time per
     * share, and a virtual machine that exceeds its I/O or CPU allowance with them is stalled for much longer than this.
     */
    private static final long BATCH_INTERVAL_NS = 1_000_000;

    /**
     * A batch waits only if the previous one had at least this many events, so that a lightly loaded pool responds at
     * once.
     */
    private static final long BUSY_BATCH_SIZE = 2;

    /** A batch of this size does not wait for more events. */
    private static final long TARGET_BATCH_SIZE = 64;

    /**
     * A batch stops waiting once it has an event for one in this many connections. Miners that await each response would otherwise
     * all stand still, and be limited to one share per interval.
     */
    private static final int CONNECTIONS_PER_EVENT = 3;

    /** A smaller batch waits however few the connections are, because a proxy sends any number of shares over one. */
    private static final int MIN_EARLY_BATCH_SIZE = 20;

    private final Object published = new Object();
    private final AtomicInteger holds = new AtomicInteger();

    /** The number of threads that wait on {@link #published} or are about to. Changed only under its lock. */
    private volatile int sleepers;

    private volatile @Nullable Gathering gathering;

    /** The first stage's wait for a larger batch. Only {@link #endIfFull} may be called by another thread. */
    private static final class Gathering {
        private final LongSupplier cursor;
        private final IntSupplier connections;
        private final long intervalNs;
        private volatile @Nullable Thread waiting;
        private volatile long lastAwaited;
        private long batchStart;
        private long batchStartNs = System.nanoTime();

        Gathering(LongSupplier cursor, IntSupplier connections, long intervalNs) {
            this.cursor = cursor;
            this.connections = connections;
            this.intervalNs = intervalNs;
        }

        void await(long sequence) {
            boolean busy = sequence - batchStart >= BUSY_BATCH_SIZE;
            batchStart = sequence;
            if (busy && cursor.getAsLong() - sequence < TARGET_BATCH_SIZE) {
                int size = Math.max(MIN_EARLY_BATCH_SIZE, connections.getAsInt() / CONNECTIONS_PER_EVENT);
                lastAwaited = sequence + size - 1;
                waiting = Thread.currentThread(); // Set before reading the cursor. A publisher does the opposite.
                if (!isFull()) {
                    LockSupport.parkNanos(batchStartNs + intervalNs - System.nanoTime());
                }
                waiting = null;
            }
            batchStartNs = System.nanoTime();
        }

        void endIfFull() {
            Thread thread = waiting;
            if (thread != null && isFull()) {
                LockSupport.unpark(thread);
            }
        }

        private boolean isFull() {
            return cursor.getAsLong() >= lastAwaited;
        }
    }

    /**
     * Makes the first stage wait briefly before it takes a small batch under load, so that one fsync covers more
     * events. Use it only if that stage has a single thread.
     *
     * @param cursor supplies the ring buffer's last claimed sequence
     * @param connections supplies the number of open connections
     */
    void gatherBatches(LongSupplier cursor, IntSupplier connections) {
        gatherBatches(cursor, connections, BATCH_INTERVAL_NS);
    }

    void gatherBatches(LongSupplier cursor, IntSupplier connections, long intervalNs) {
        gathering = new Gathering(cursor, connections, intervalNs);
    }

    /** Suppresses wake-ups until {@link #release}, which must follow soon. Thread-safe; holds may overlap. */
    void hold() {
        holds.incrementAndGet();
    }

    /** Releases one hold and wakes the sleeping consumers. */
    void release() {
        holds.decrementAndGet();
        wake();
    }

    @Override
    public long waitFor(long sequence, Sequence cursor, Sequence dependentSequence, SequenceBarrier barrier)
            throws AlertException, InterruptedException {
        if (cursor.get() < sequence) {
            sleep(sequence, cursor, barrier);
        }
        Gathering batch = gathering;
        if (batch != null && dependentSequence.equals(cursor)) {
            batch.await(sequence);
        }
        long available = dependentSequence.get();
        for (int i = 0; available < sequence; i++) {
            barrier.checkAlert();
            if (i < SPINS) {
                Thread.onSpinWait();
            } else {
                LockSupport.parkNanos(PARK_NS);
            }
            available = dependentSequence.get();
        }
        return available;
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // The counter is updated under the lock.
    private void sleep(long sequence, Sequence cursor, SequenceBarrier barrier)
            throws AlertException, InterruptedException {
        synchronized (published) {
            sleepers++; // Increment before re-reading the cursor. A publisher does the two in the opposite order.
            try {
                VarHandle.fullFence();
                while (cursor.get() < sequence) {
                    barrier.checkAlert();
                    published.wait();
                }
            } finally {
                sleepers--;
            }
        }
    }

    @Override
    public void signalAllWhenBlocking() {
        if (holds.get() == 0) {
            wake();
        }
    }

    /** Wakes the sleeping consumers, regardless of holds. */
    void wake() {
        VarHandle.fullFence();
        Gathering batch = gathering;
        if (batch != null) {
            batch.endIfFull();
        }
        if (sleepers > 0) {
            synchronized (published) {
                published.notifyAll();
            }
        }
    }
}
