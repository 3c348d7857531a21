package io.otedama.security;

import io.otedama.annotation.Internal;
import io.otedama.health.HealthCode;
import io.otedama.internal.Log;
import io.otedama.internal.PeriodicSave;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.GuardStore;

/**
 * Restores a {@link Guard}'s bans and scores from a {@link GuardStore} at startup, and saves changes on its own thread.
 * A store failure does not affect mining: it is logged once and retried. Nothing is saved until loading has succeeded.
 *
 * <p>Changed bans are saved every {@value #ROUND_MS} ms, changed scores every {@value #SCORE_SAVE_ROUNDS} such rounds, and
 * both at shutdown.
 */
@Internal
public final class GuardKeeper implements AutoCloseable {
    /** The delay between save rounds, which bounds how much a crash can lose. */
    public static final long ROUND_MS = PeriodicSave.ROUND_MS;

    /**
     * The maximum number of rounds for which score changes stay unsaved if nothing else changes. They are also saved at
     * shutdown.
     */
    static final int SCORE_SAVE_ROUNDS = 12;

    private static final String NAME = "guard store";
    private static final Log LOG = Log.of(GuardKeeper.class);

    private final Guard guard;
    private final GuardStore store;
    private final PeriodicSave periodicSave = new PeriodicSave(NAME, "otedama-guard", LOG);
    private long savedChanges;
    private long savedScoreChanges;
    private int roundsSinceSave;
    private boolean loaded;

    /**
     * Creates a keeper that is not yet started.
     *
     * @param store the store, which this keeper takes ownership of
     */
    public GuardKeeper(Guard guard, GuardStore store) {
        this.guard = guard;
        this.store = store;
    }

    /** Loads the persisted state, then starts saving periodically. Call before the first connection is accepted. */
    public void start() {
        savedChanges = guard.changeCount();
        periodicSave.start(this::load, this::runRound);
    }

    private void load() {
        guard.restore(store.load());
        loaded = true;
    }

    /**
     * Saves if something has changed. The store's content is never replaced before it has been loaded, because bans
     * would be lost. Called by one thread at a time: the keeper's, or the closing thread after the keeper's has
     * stopped.
     */
    void runRound() {
        roundsSinceSave++;
        periodicSave.guarded(() -> save(roundsSinceSave >= SCORE_SAVE_ROUNDS));
    }

    /**
     * Saves changed bans, and waits for that. A failure shows in {@link #health}, and the next round retries. Thread-safe.
     */
    public void saveNow() {
        periodicSave.runNow(() -> save(false));
    }

    private void save(boolean includeScores) {
        if (!loaded) {
            load();
        }
        long changes = guard.changeCount();
        long scoreChanges = guard.scoreChangeCount();
        if (changes != savedChanges
                || periodicSave.lastError() != null
                || (includeScores && scoreChanges != savedScoreChanges)) {
            store.replace(guard.records(GuardStore.MAX_RECORDS));
            savedChanges = changes;
            savedScoreChanges = scoreChanges;
            roundsSinceSave = 0;
        }
    }

    /** Returns the health of the store, which is never down, because mining does not depend on it. Thread-safe. */
    public ComponentHealth health() {
        String failure = periodicSave.lastError();
        return failure == null
                ? ComponentHealth.up(NAME, "bans are being saved")
                : ComponentHealth.degraded(NAME, "failed, will retry: " + failure)
                        .dueTo(
                                HealthCode.GUARD_STORE_UNWRITABLE,
                                "Check that the data directory has free space and is writable.");
    }

    /** Saves pending changes, then closes the store. Call after the last connection has closed. */
    @Override
    public void close() {
        periodicSave.close(() -> periodicSave.guarded(() -> save(true)), store::close);
    }

    @Override
    public String toString() {
        return NAME;
    }
}
