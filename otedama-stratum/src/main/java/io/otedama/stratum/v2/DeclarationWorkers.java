package io.otedama.stratum.v2;

import io.otedama.internal.Threads;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.locks.LockSupport;

/**
 * Two background threads that keep job declaration off the event loops: one parses and hashes transactions, the other
 * waits for the node's validation. They exit when idle. Thread-safe.
 */
final class DeclarationWorkers {
    /** The maximum number of jobs, from all miners, that are queued for parsing. */
    static final int MAX_READING = 1_024;

    /**
     * The maximum number of jobs queued for validation by the node. Beyond that, or if the node is slow, jobs with
     * ordinary fees are accepted without validation.
     */
    static final int MAX_JUDGED = 64;

    private final ThreadPoolExecutor reader = Threads.pool("otedama-declared-jobs", 1, MAX_READING);
    private final ThreadPoolExecutor judge = Threads.pool("otedama-declared-blocks", 1, MAX_JUDGED);
    private final DeclaredJobTable jobs = new DeclaredJobTable();

    /** Returns the accepted declarations, which may be mined. */
    DeclaredJobTable jobs() {
        return jobs;
    }

    /** Queues a parsing task, which should take only milliseconds. Returns false if the queue is full. */
    boolean read(Runnable task) {
        return Threads.offer(reader, task);
    }

    /**
     * Queues a validation request to the node. Returns false if the queue is full. A node does nothing else while it
     * validates a block, so each request is followed by a pause of the same length.
     */
    boolean judge(Runnable question) {
        return Threads.offer(judge, () -> {
            long startNs = System.nanoTime();
            question.run();
            LockSupport.parkNanos(this, System.nanoTime() - startNs);
        });
    }
}
