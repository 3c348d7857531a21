package io.otedama.internal;

import java.util.List;
import java.util.concurrent.ThreadFactory;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Closes resources without throwing: a failure is logged, so that the remaining resources still get closed. */
public final class SafeClose {
    private static final Logger LOG = LoggerFactory.getLogger(SafeClose.class);
    private static final ThreadFactory THREADS = Threads.named("otedama-close");
    private static final long WAIT_MS = 10_000;

    private SafeClose() {}

    public static void close(@Nullable AutoCloseable part) {
        if (part == null) {
            return;
        }
        try {
            part.close();
        } catch (Exception | Error e) {
            LOG.warn("{} did not close cleanly", part, e);
        }
    }

    /** An initialisation step on a newly opened resource, which is closed if the step throws. */
    public interface Step<T, E extends Exception> {
        T run() throws E;
    }

    /** Runs a step, and closes the part when it fails: then nobody else has it. */
    public static <T, E extends Exception> T onFailure(AutoCloseable part, Step<T, E> step) throws E {
        try {
            return step.run();
        } catch (Exception | Error e) {
            close(part);
            throw e;
        }
    }

    /** Like {@link #close}, of parts that do not know each other: all at the same time, as each waits for its disk. Returns when all are closed. */
    public static void together(@Nullable AutoCloseable... parts) {
        List<Thread> closing = Stream.of(parts)
                .map(part -> THREADS.newThread(() -> close(part)))
                .toList();
        closing.forEach(Thread::start);
        closing.forEach(Threads::awaitEnd);
    }

    /** Waits ten seconds at most: a call that hangs in a store may have the lock that closing it needs. */
    public static void closeInTime(@Nullable AutoCloseable store) {
        if (store != null) {
            closeInTime(store, store.getClass().getName()); // its toString may need that lock, too
        }
    }

    /** Like {@link #closeInTime(AutoCloseable)}, under a name for the log. */
    public static void closeInTime(AutoCloseable part, String name) {
        Thread closing = THREADS.newThread(() -> close(part));
        closing.start();
        if (!Threads.join(closing, WAIT_MS)) {
            LOG.warn("{} did not close within 10 seconds; shutting down without it", name);
        }
    }
}
