package io.otedama.internal;

import java.util.List;
import java.util.concurrent.ThreadFactory;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Closes resources without throwing: a failure is logged, so that the remaining resources still get closed. */
public final class SafeClose {
    private static final Log LOG = Log.of(SafeClose.class);
    private static final ThreadFactory THREADS = ThreadLabel.NONE.call(() -> Threads.expendables("otedama-close"));
    private static final long TIMEOUT_MS = 10_000;

    private SafeClose() {}

    public static void close(@Nullable AutoCloseable resource) {
        if (resource == null) {
            return;
        }
        try {
            resource.close();
        } catch (Exception | Error e) {
            LOG.warn("{} did not close cleanly", resource, e);
        }
    }

    /** An initialisation step on a newly opened resource, which is closed if the step throws. */
    public interface Step<T, E extends Exception> {
        T run() throws E;
    }

    /** Runs a step, and closes the resource if the step throws, because no one else has a reference to it yet. */
    public static <T, E extends Exception> T onFailure(AutoCloseable resource, Step<T, E> step) throws E {
        try {
            return step.run();
        } catch (Exception | Error e) {
            close(resource);
            throw e;
        }
    }

    /**
     * Like {@link #close}, but closes independent resources in parallel, since each may wait for its disk. Returns when
     * all are closed.
     */
    public static void closeInParallel(@Nullable AutoCloseable... resources) {
        List<Thread> closing =
                Stream.of(resources).map(SafeClose::closingThread).toList();
        closing.forEach(Thread::start);
        closing.forEach(Threads::joinUninterruptibly);
    }

    /** Closes a store, waiting at most ten seconds, because a hung call may hold the lock that closing needs. */
    public static void closeWithTimeout(@Nullable AutoCloseable store) {
        if (store != null) {
            // Use the class name, because toString may need that lock too.
            closeWithTimeout(store, store.getClass().getName());
        }
    }

    /** Like {@link #closeWithTimeout(AutoCloseable)}, with a name for the log. */
    public static void closeWithTimeout(AutoCloseable resource, String name) {
        Thread closing = closingThread(resource);
        closing.start();
        if (!Threads.join(closing, TIMEOUT_MS)) {
            LOG.warn("{} did not close within 10 seconds; shutting down without it", name);
        }
    }

    /** The thread works for the caller's pool, which waits for it. */
    private static Thread closingThread(@Nullable AutoCloseable resource) {
        ThreadLabel label = ThreadLabel.current();
        return THREADS.newThread(() -> label.run(() -> close(resource)));
    }
}
