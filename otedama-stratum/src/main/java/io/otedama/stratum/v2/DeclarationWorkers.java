package io.otedama.stratum.v2;

import io.otedama.internal.MemoryBudget;
import io.otedama.internal.Threads;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.locks.LockSupport;

/**
 * Two background threads that keep job declaration off the event loops: one parses and hashes transactions, the other
 * waits for the node's validation. They exit when idle. Thread-safe.
 */
final class DeclarationWorkers {
    /** The maximum number of jobs, from all miners, that are queued for parsing. */
    static final int MAX_QUEUED_PARSES = 1_024;

    /**
     * The maximum number of jobs queued for validation by the node. Beyond that, or if the node is slow, jobs with
     * ordinary fees are accepted without validation.
     */
    static final int MAX_QUEUED_VALIDATIONS = 64;

    private final ThreadPoolExecutor parser = Threads.pool("otedama-declared-jobs", 1, MAX_QUEUED_PARSES);
    private final ThreadPoolExecutor validator = Threads.pool("otedama-declared-blocks", 1, MAX_QUEUED_VALIDATIONS);
    private final DeclaredJobTable jobs = new DeclaredJobTable();
    private final MemoryBudget frameMemory = new MemoryBudget(MemoryBudget.partOfHeap(12, Long.MAX_VALUE));
    private final MemoryBudget pendingMemory = new MemoryBudget(MemoryBudget.partOfHeap(8, Long.MAX_VALUE));

    /** Returns the memory for the large messages that all connections are still receiving. */
    MemoryBudget frameMemory() {
        return frameMemory;
    }

    /** Returns the memory for all declarations that await a response. */
    MemoryBudget pendingMemory() {
        return pendingMemory;
    }

    /** Returns the accepted declarations, which may be mined. */
    DeclaredJobTable jobs() {
        return jobs;
    }

    /** Queues a parsing task, which should take only milliseconds. Returns false if the queue is full. */
    boolean submitParse(Runnable task) {
        return Threads.offer(parser, task);
    }

    /**
     * Queues a validation request to the node. Returns false if the queue is full. A node does nothing else while it
     * validates a block, so each request is followed by a pause of the same length.
     */
    boolean submitValidation(Runnable request) {
        return Threads.offer(validator, () -> {
            long startNs = System.nanoTime();
            request.run();
            LockSupport.parkNanos(this, System.nanoTime() - startNs);
        });
    }
}
