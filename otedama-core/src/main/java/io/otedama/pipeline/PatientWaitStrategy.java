package io.otedama.pipeline;

import com.lmax.disruptor.AlertException;
import com.lmax.disruptor.Sequence;
import com.lmax.disruptor.SequenceBarrier;
import com.lmax.disruptor.WaitStrategy;
import java.lang.invoke.VarHandle;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * A blocking Disruptor wait strategy tuned for group commit. It differs from the standard one in four ways:
 *
 * <ul>
 *   <li>A publisher takes the lock only if a consumer is asleep.
 *   <li>A publisher may {@link #hold} the wake-up until {@link #release}, so that one fsync covers a larger batch.
 *   <li>Under load, the first stage starts a batch at most every {@value #BATCH_INTERVAL_NS} ns.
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

    private final Object published = new Object();
    private final AtomicInteger holds = new AtomicInteger();

    /** The number of threads that wait on {@link #published} or are about to. Changed only under its lock. */
    private volatile int sleepers;

    private volatile boolean gathers;
    private long batchStart;
    private long batchStartNs = System.nanoTime();

    /**
     * Makes the first stage wait briefly before it takes a small batch under load, so that one fsync covers more
     * events. Use it only if that stage has a single thread.
     */
    void gatherBatches() {
        gathers = true;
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
        if (gathers && dependentSequence.equals(cursor)) {
            gather(sequence, cursor);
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

    /** Waits briefly for a larger batch under load. Called by a single thread: the stage that writes to disk. */
    private void gather(long sequence, Sequence cursor) {
        boolean busy = sequence - batchStart >= BUSY_BATCH_SIZE;
        batchStart = sequence;
        if (busy && cursor.get() - sequence < TARGET_BATCH_SIZE) {
            LockSupport.parkNanos(batchStartNs + BATCH_INTERVAL_NS - System.nanoTime());
        }
        batchStartNs = System.nanoTime();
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
        if (sleepers > 0) {
            synchronized (published) {
                published.notifyAll();
            }
        }
    }
}
