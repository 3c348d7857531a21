package io.otedama.stratum.v2;

import io.otedama.internal.Threads;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.locks.LockSupport;

/**
 * Two background threads that keep job declaration off the event loops: one parses and hashes transactions, the other
 * waits for the node's validation. They exit when idle. Thread-safe.
 */
final class DeclarationWorkers {
    /** Jobs that wait to be read, of all miners. */
    static final int MAX_READING = 1_024;

    /** Jobs that wait for the node; beyond them, and when it is slow, jobs are taken unseen. */
    static final int MAX_JUDGED = 64;

    private final ThreadPoolExecutor reader = Threads.pool("otedama-declared-jobs", 1, MAX_READING);
    private final ThreadPoolExecutor judge = Threads.pool("otedama-declared-blocks", 1, MAX_JUDGED);
    private final DeclaredJobTable jobs = new DeclaredJobTable();

    /** What was declared and may be mined. */
    DeclaredJobTable jobs() {
        return jobs;
    }

    /** For work that takes milliseconds; false when too much waits. */
    boolean read(Runnable task) {
        return Threads.offer(reader, task);
    }

    /**
     * For a question to the node; false when too many wait. A node does nothing else while it judges a block, so it is left alone
     * for as long again.
     */
    boolean judge(Runnable question) {
        return Threads.offer(judge, () -> {
            long startNs = System.nanoTime();
            question.run();
            LockSupport.parkNanos(this, System.nanoTime() - startNs);
        });
    }
}
