package io.otedama.stratum.v2;

import io.otedama.memory.MemoryBudget;
import io.otedama.security.Source;
import java.util.concurrent.locks.LockSupport;

/**
 * Two background threads that keep job declaration off the event loops: one parses and hashes transactions, the other
 * waits for the node's validation. They serve the miners' addresses in turn, and exit when idle. Thread-safe.
 */
final class DeclarationWorkers {
    /** The maximum number of jobs, from all miners, that are queued for parsing. */
    static final int MAX_QUEUED_PARSES = 1_024;

    /**
     * The maximum number of jobs queued for validation by the node. Beyond that, or if the node is slow, jobs with
     * ordinary fees are accepted without validation.
     */
    static final int MAX_QUEUED_VALIDATIONS = 64;

    private final FairQueue parser = new FairQueue("otedama-declared-jobs", MAX_QUEUED_PARSES);
    private final FairQueue validator = new FairQueue("otedama-declared-blocks", MAX_QUEUED_VALIDATIONS);
    private final DeclaredJobTable jobs;

    DeclarationWorkers(MemoryBudget budget) {
        this.jobs = new DeclaredJobTable(budget);
    }

    /** Returns the accepted declarations, which may be mined. */
    DeclaredJobTable jobs() {
        return jobs;
    }

    /** Queues a parsing task, which should take only milliseconds. Returns false if the queue is full. */
    boolean submitParse(Source peer, Runnable task) {
        return parser.offer(peer, task);
    }

    /**
     * Queues a validation request to the node. Returns false if the queue is full. A node does nothing else while it
     * validates a block, so each request is followed by a pause of the same length.
     */
    boolean submitValidation(Source peer, Runnable request) {
        return validator.offer(peer, () -> {
            long startNs = System.nanoTime();
            request.run();
            LockSupport.parkNanos(this, System.nanoTime() - startNs);
        });
    }
}
