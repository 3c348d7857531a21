package io.otedama.internal;

import io.otedama.error.PoolException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Saves to a store every {@value #ROUND_MS} ms and at shutdown, on its own thread. Mining does not depend on the store,
 * so a failure is logged once and retried in the next round.
 */
public final class PeriodicSave {
    /** From the end of one round to the start of the next: what a crash may cost. */
    public static final long ROUND_MS = 5_000;

    /** How long the end waits for a round under way: a disk that hangs does not keep the pool from stopping. */
    private static final long CLOSE_MS = 10_000;

    private final String store;
    private final Logger log;
    private final ScheduledExecutorService thread;
    private volatile @Nullable String trouble;
    private boolean started;
    private boolean closed;

    /**
     * @param store its name in the log
     */
    public PeriodicSave(String store, String threadName, Logger log) {
        this.store = store;
        this.log = log;
        this.thread = Threads.scheduler(threadName);
    }

    /** Reads the store at once, then begins the rounds. */
    public void start(Runnable load, Runnable round) {
        started = true;
        guarded(load);
        var unused = thread.scheduleWithFixedDelay(round, ROUND_MS, ROUND_MS, TimeUnit.MILLISECONDS);
    }

    /** Why the last step failed; null: it did not. Thread-safe. */
    public @Nullable String trouble() {
        return trouble;
    }

    /** A step that may fail. One thread at a time: that of the rounds, or the closing one after it has ended. */
    public void guarded(Runnable step) {
        try {
            step.run();
            if (trouble != null) {
                log.info("Writing to the {} succeeds again", store);
                trouble = null;
            }
        } catch (RuntimeException | Error e) {
            if (trouble == null) {
                log.warn(
                        "the {} failed; mining continues, retrying every {} ms: {}",
                        store,
                        ROUND_MS,
                        e.getMessage(),
                        e instanceof PoolException ? null : e);
            }
            trouble = String.valueOf(e.getMessage());
        }
    }

    /**
     * Ends the rounds. Harmless when repeated.
     *
     * @param last brings the store up to date, if the rounds had begun
     * @param close closes the store
     */
    public void close(Runnable last, Runnable close) {
        if (closed) {
            return;
        }
        closed = true;
        if (!Threads.end(thread, CLOSE_MS)) {
            log.warn("the {} did not respond during shutdown; unsaved changes may be lost", store);
            return; // its lock may be held by the call that hangs
        }
        if (started) {
            last.run();
        }
        guarded(close);
    }
}
