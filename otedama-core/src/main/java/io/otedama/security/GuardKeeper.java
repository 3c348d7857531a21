package io.otedama.security;

import io.otedama.annotation.Internal;
import io.otedama.internal.PeriodicSave;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.GuardStore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives a {@link Guard} back what a {@link GuardStore} remembers, and writes there what has changed, on a thread of its own. A
 * store that fails costs memories only: the failure is logged once, and the next round tries again.
 *
 * <pre>
 *   start    store --all--> Guard     tried again each round until it works; nothing is written before
 *   every {@value #ROUND_MS} ms when something changed, and at close    Guard --all that is worth it--> store.replace
 *   every {@value #CONDUCT_ROUNDS} rounds when there was work or misbehaviour alone
 * </pre>
 */
@Internal
public final class GuardKeeper implements AutoCloseable {
    /** From the end of one round to the start of the next: what a crash may cost. */
    public static final long ROUND_MS = PeriodicSave.ROUND_MS;

    /** So many rounds may pass until accepted work and points are kept, if nothing else changes; at the end they are. */
    static final int CONDUCT_ROUNDS = 12;

    private static final String NAME = "guard store";
    private static final Logger LOG = LoggerFactory.getLogger(GuardKeeper.class);

    private final Guard guard;
    private final GuardStore store;
    private final PeriodicSave inTurn = new PeriodicSave(NAME, "otedama-guard", LOG);
    private long saved;
    private long savedConduct;
    private int rounds;
    private boolean loaded;

    /**
     * @param store owned from now on
     */
    public GuardKeeper(Guard guard, GuardStore store) {
        this.guard = guard;
        this.store = store;
    }

    /** Recalls everything, then begins to write. Before the first connection comes. */
    public void start() {
        saved = guard.changes();
        inTurn.start(this::load, this::round);
    }

    private void load() {
        guard.restore(store.load());
        loaded = true;
    }

    /**
     * Saves when something has changed. What the store has is never replaced before it was read: bans would be lost. One thread
     * at a time: the keeper's, or the closing one after it has ended.
     */
    void round() {
        rounds++;
        inTurn.guarded(() -> save(rounds >= CONDUCT_ROUNDS));
    }

    private void save(boolean conductToo) {
        if (!loaded) {
            load();
        }
        long changes = guard.changes();
        long conduct = guard.conduct();
        if (changes != saved || inTurn.trouble() != null || (conductToo && conduct != savedConduct)) {
            store.replace(guard.records(GuardStore.MAX_RECORDS));
            saved = changes;
            savedConduct = conduct;
            rounds = 0;
        }
    }

    /** Never down: mining does not need it. Any thread. */
    public ComponentHealth health() {
        String why = inTurn.trouble();
        return why == null
                ? ComponentHealth.up(NAME, "remembers bans")
                : ComponentHealth.degraded(NAME, "failed, tried again soon: " + why)
                        .because(
                                "bans cannot be saved", "See whether the data directory has room, and may be written.");
    }

    /** Writes what has changed, then closes the store. Once the last connection is gone. */
    @Override
    public void close() {
        inTurn.close(() -> inTurn.guarded(() -> save(true)), store::close);
    }

    @Override
    public String toString() {
        return NAME;
    }
}
