package io.otedama.memory;

import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Bytes that count against a {@link MemoryBudget} until they are released. A change takes the budget's lock, and growth may
 * ask other clients to close. Thread-safe; allocates only when it does that.
 */
public final class Lease {
    final Holder holder;

    // Guarded by the budget's lock.
    long bytes;
    int users = 1;

    private final MemoryBudget budget;

    Lease(MemoryBudget budget, Holder holder) {
        this.budget = budget;
        this.holder = holder;
    }

    /** Returns false, and keeps its size, if there is no room or the lease has ended. Shrinking an open lease always succeeds. */
    public boolean resize(long newBytes) {
        return budget.resize(this, newBytes, false);
    }

    /**
     * Like {@link #resize}, for a request that can be rejected. A large client without recent work is refused while the budget
     * is nearly full, where {@code resize} would get it closed.
     */
    public boolean request(long newBytes) {
        return budget.request(this, newBytes);
    }

    /** Sets the size even if there is no room, for memory that cannot be refused, such as names that are in the journal. */
    public void force(long newBytes) {
        budget.resize(this, newBytes, true);
    }

    /**
     * Queues a task that holds this lease until it ends, because its input outlives the connection.
     *
     * @param queue returns false if it rejects the task, as this method then does
     * @param task returns the step that publishes its result. That step no longer holds the lease, so whoever receives the result
     *     can release the memory at once
     */
    public boolean offer(Predicate<Runnable> queue, Supplier<Runnable> task) {
        budget.retain(this);
        boolean isQueued = queue.test(() -> {
            Runnable publish;
            try {
                publish = task.get();
            } finally {
                release();
            }
            publish.run();
        });
        if (!isQueued) {
            release();
        }
        return isQueued;
    }

    /** Ends the lease, once the tasks that hold it have ended too. Call it once. */
    public void release() {
        budget.release(this);
    }
}
