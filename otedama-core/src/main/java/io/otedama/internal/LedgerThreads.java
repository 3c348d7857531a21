package io.otedama.internal;

import java.util.concurrent.ThreadFactory;

/**
 * Marks the threads that carry a change to the journal, the ledger and the query store. They call the application's
 * schemes and adapters, and a query from there must not wait for that change.
 */
public final class LedgerThreads {
    private static final ThreadLocal<Boolean> IS_MARKED = ThreadLocal.withInitial(() -> false);

    private LedgerThreads() {}

    /** Like {@link Threads#named}, for marked threads. */
    public static ThreadFactory named(String prefix) {
        ThreadFactory threads = Threads.named(prefix);
        return task -> threads.newThread(marked(task));
    }

    /** Wraps the whole task of a thread. */
    public static Runnable marked(Runnable task) {
        return () -> {
            IS_MARKED.set(true);
            task.run();
        };
    }

    public static boolean isCurrent() {
        return IS_MARKED.get();
    }
}
