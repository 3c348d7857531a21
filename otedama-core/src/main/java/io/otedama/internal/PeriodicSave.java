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
    /** The delay between the end of one round and the start of the next, and thus roughly what a crash can lose. */
    public static final long ROUND_MS = 5_000;

    /** How long closing waits for a round in progress, so that a hung disk cannot keep the pool from stopping. */
    private static final long CLOSE_MS = 10_000;

    private final String store;
    private final Logger log;
    private final ScheduledExecutorService thread;
    private volatile @Nullable String trouble;
    private boolean started;
    private boolean closed;

    /** @param store the store's name in the log */
    public PeriodicSave(String store, String threadName, Logger log) {
        this.store = store;
        this.log = log;
        this.thread = Threads.scheduler(threadName);
    }

    /** Loads from the store immediately, then schedules the periodic saves. */
    public void start(Runnable load, Runnable round) {
        started = true;
        guarded(load);
        var unused = thread.scheduleWithFixedDelay(round, ROUND_MS, ROUND_MS, TimeUnit.MILLISECONDS);
    }

    /** Returns the error message of the last step, or null if it succeeded. Thread-safe. */
    public @Nullable String trouble() {
        return trouble;
    }

    /**
     * Runs a step that may fail, and logs failure and recovery. Call from one thread at a time: the scheduler's, or the
     * closing thread after the scheduler has stopped.
     */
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
     * Stops the periodic saves. Idempotent.
     *
     * @param last brings the store up to date; runs only if the saves were started
     * @param close closes the store
     */
    public void close(Runnable last, Runnable close) {
        if (closed) {
            return;
        }
        closed = true;
        if (!Threads.end(thread, CLOSE_MS)) {
            log.warn("the {} did not respond during shutdown; unsaved changes may be lost", store);
            return; // The hung call may hold the store's lock.
        }
        if (started) {
            last.run();
        }
        guarded(close);
    }
}
