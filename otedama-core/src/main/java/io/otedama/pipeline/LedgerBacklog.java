package io.otedama.pipeline;

import io.otedama.internal.LedgerThreads;
import io.otedama.internal.LittleEndian;
import io.otedama.internal.Threads;
import io.otedama.spi.ShareRecord;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A bounded queue of ledger work with a thread that runs it in order, so that share responses do not wait for a slow
 * ledger operation. The thread and the queue are created on first use.
 *
 * <p>One thread, the pipeline's, adds work. The ledger belongs to that thread while the backlog {@linkplain #isEmpty
 * is empty}, and to the backlog's thread otherwise; the two volatile counters hand it over in both directions. Work
 * that throws is never counted as done, so nobody uses the ledger afterwards.
 */
final class LedgerBacklog {
    /** Nearly one second of shares from 100,000 miners, in 1.7 MB. When the queue is full, the pipeline blocks. */
    static final int CAPACITY = 16_384;

    private static final long FULL_PAUSE_NS = 100_000;

    private final Consumer<ShareRecord> applyShare;
    private final Consumer<Throwable> onFailure;
    private final Thread thread = Threads.of("otedama-ledger", LedgerThreads.marked(this::run));

    /** The queued tasks; null in the slots that hold shares. */
    private @Nullable Task[] tasks = new Task[0];

    private ByteBuffer shares = LittleEndian.bytes(0);

    private volatile long added;
    private volatile long done;
    private volatile boolean closing;
    private volatile boolean failed;

    private record Task(Runnable work, @Nullable CompletableFuture<?> result) {}

    /**
     * @param applyShare runs on the backlog's thread, and must not keep the record
     * @param onFailure receives what the first failing work threw
     */
    LedgerBacklog(Consumer<ShareRecord> applyShare, Consumer<Throwable> onFailure) {
        this.applyShare = applyShare;
        this.onFailure = onFailure;
    }

    /** Whether all work has finished. Thread-safe. */
    boolean isEmpty() {
        return done == added;
    }

    /** Queues a copy of the share without allocating. */
    void add(ShareRecord share) {
        int slot = claimSlot();
        share.copyTo(shares, slot * ShareRecord.BYTES, share.sequence());
        publishSlot();
    }

    /**
     * Queues a task.
     *
     * @param result completed exceptionally by {@link #close} if the work never finishes
     */
    void add(Runnable work, @Nullable CompletableFuture<?> result) {
        int slot = claimSlot();
        tasks[slot] = new Task(work, result);
        publishSlot();
    }

    private int claimSlot() {
        if (added == 0) {
            tasks = new Task[CAPACITY];
            shares = LittleEndian.bytes(CAPACITY * ShareRecord.BYTES);
            thread.start();
        }
        while (added - done == CAPACITY) {
            if (failed || closing) {
                throw new IllegalStateException("the ledger has stopped");
            }
            LockSupport.parkNanos(FULL_PAUSE_NS);
        }
        return slotOf(added);
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // There is a single writer.
    private void publishSlot() {
        added++;
        LockSupport.unpark(thread);
    }

    private static int slotOf(long position) {
        return (int) (position % CAPACITY);
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // There is a single writer.
    private void run() {
        ShareRecord share = new ShareRecord();
        try {
            while (!closing || !isEmpty()) {
                if (isEmpty()) {
                    LockSupport.park(this);
                } else {
                    runSlot(slotOf(done), share);
                    done++;
                }
            }
        } catch (RuntimeException | Error e) {
            failed = true;
            onFailure.accept(e);
        }
    }

    private void runSlot(int slot, ShareRecord share) {
        Task task = tasks[slot];
        if (task == null) {
            share.wrap(shares, slot * ShareRecord.BYTES);
            applyShare.accept(share);
        } else {
            task.work.run();
            tasks[slot] = null;
        }
    }

    /**
     * Waits for the queued work, stops the thread, and fails the results of work that did not finish. Call it after the
     * pipeline's threads have stopped.
     */
    void close(long waitMs) {
        closing = true;
        if (added == 0) {
            return;
        }
        LockSupport.unpark(thread);
        Threads.join(thread, waitMs);
        for (Task task : tasks) {
            if (task != null && task.result != null) {
                task.result.completeExceptionally(new IllegalStateException("the pipeline is closed"));
            }
        }
    }
}
