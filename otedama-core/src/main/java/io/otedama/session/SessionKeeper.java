package io.otedama.session;

import io.otedama.annotation.Internal;
import io.otedama.internal.PeriodicSave;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.PoolClock;
import io.otedama.spi.SessionStore;
import io.otedama.spi.WorkerState;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Persists worker state (last difficulty, share counts) in a {@link SessionStore} from a background thread, and
 * restores it at startup. A store failure never affects shares: it is logged once, and the next round retries all
 * changes.
 *
 * <p>At startup, all stored workers are loaded into the {@link WorkerTable}. Every {@value #ROUND_MS} ms (one round)
 * and at shutdown, changed workers are saved and the store is synced. Every {@value #LONG_ROUNDS} rounds, workers that
 * have long been idle are removed from the store. A store with more than {@value #SMALL} workers is synced only at that
 * longer interval.
 */
@Internal
public final class SessionKeeper implements AutoCloseable {
    /** From the end of one round to the start of the next. */
    public static final long ROUND_MS = PeriodicSave.ROUND_MS;

    /** Workers not seen for this long are forgotten: 30 days. */
    public static final long FORGET_MS = 30L * 24 * 60 * 60_000;

    /** Five minutes: what a crash may cost a large store. */
    static final int LONG_ROUNDS = 60;

    /** Workers of a store that every round may write as a whole. */
    static final int SMALL = 1_000;

    private static final String NAME = "session store";
    private static final Logger LOG = LoggerFactory.getLogger(SessionKeeper.class);

    private final SessionStore store;
    private final WorkerTable workers;
    private final PoolClock clock;
    private final PeriodicSave inTurn = new PeriodicSave(NAME, "otedama-sessions", LOG);
    private volatile boolean full;
    private int rounds;
    private boolean unsynced;

    /**
     * @param store owned from now on
     */
    public SessionKeeper(SessionStore store, WorkerTable workers, PoolClock clock) {
        this.store = store;
        this.workers = workers;
        this.clock = clock;
    }

    /** Recalls every worker, then begins to write. After the journal was replayed, before the first miner comes. */
    public void start() {
        long now = clock.epochMillis();
        inTurn.start(
                () -> {
                    store.forget(now - FORGET_MS);
                    store.forEach((name, state) -> workers.recall(name, state, now));
                },
                this::round);
    }

    /** Saves every worker that has changed. One thread at a time: the keeper's, or the closing one after it has ended. */
    void round() {
        boolean isLong = ++rounds % LONG_ROUNDS == 0;
        inTurn.guarded(() -> {
            saveChanged();
            long kept = full ? Worker.REMEMBER_MILLIS : FORGET_MS;
            if ((full || isLong) && store.forget(clock.epochMillis() - kept) > 0) {
                unsynced = true;
                saveChanged();
            }
            if (inTurn.trouble() != null || (unsynced && (isLong || store.size() <= SMALL))) {
                store.sync();
                unsynced = false;
            }
        });
    }

    private void saveChanged() {
        boolean refused = false;
        for (Worker worker : workers.list()) {
            WorkerState state = worker.state();
            boolean fits = worker.name().length() <= SessionStore.MAX_NAME_CHARS; // with many addresses it does not
            if (fits && state != null && !state.equals(worker.saved)) {
                if (store.save(worker.name(), state)) {
                    worker.saved = state;
                    unsynced = true;
                } else {
                    refused = true;
                }
            }
        }
        noteFull(refused);
    }

    private void noteFull(boolean refused) {
        if (refused && !full) {
            LOG.warn(
                    "the session store is full at {} workers: evicting workers idle for {} minutes. New workers that"
                            + " still do not fit are not saved; raise the store's limit",
                    store.size(),
                    Worker.REMEMBER_MILLIS / 60_000);
        }
        full = refused;
    }

    /** Reports the store as up or degraded, never down, because mining does not depend on it. Thread-safe. */
    public ComponentHealth health() {
        String why = inTurn.trouble();
        if (why != null) {
            return ComponentHealth.degraded(NAME, "saving failed and will be retried: " + why)
                    .because(
                            "worker difficulties cannot be saved to the session store",
                            "Check that the data directory is writable and has free space.");
        }
        return full
                ? ComponentHealth.degraded(NAME, "is full: some workers are not saved across restarts")
                        .because(
                                "the session store is full",
                                "Check for a client that generates worker names, and ban its network. No share is lost.")
                : ComponentHealth.up(NAME, "remembers workers");
    }

    /** Writes what has changed, then closes the store. Once the pipeline has ended, so that nothing changes any more. */
    @Override
    public void close() {
        inTurn.close(this::round, store::close);
    }

    @Override
    public String toString() {
        return NAME;
    }
}
