package io.otedama;

import io.otedama.accounting.JournalScan;
import io.otedama.error.JournalException;
import io.otedama.history.StoreFollower;
import io.otedama.history.StoreProjection;
import io.otedama.internal.BackgroundPause;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.JournalSource;
import io.otedama.spi.QueryStore;
import io.otedama.spi.StorePosition;
import java.util.function.LongConsumer;

/**
 * Keeps a {@link QueryStore} up to date from a journal, on its own thread. It reads only durable journal records, so a
 * locked, slow or unavailable store makes query results stale but never delays a share. A pool with a {@link
 * PoolBuilder#store} does this automatically.
 *
 * <p>It closes neither the journal nor the store. Thread-safe; calls that update the store run one at a time.
 */
public final class StoreProjector implements AutoCloseable {
    /** The maximum number of records per store transaction, not counting shares that add to the same total. */
    public static final int MAX_BATCH_RECORDS = StoreFollower.MAX_BATCH_RECORDS;

    private final StoreFollower follower;

    /** Creates a projector that does nothing until it is started or asked to catch up. */
    public StoreProjector(JournalSource journal, QueryStore store) {
        this.follower = new StoreFollower(journal, store);
    }

    /** Starts following the journal in the background and returns immediately. */
    public void start() {
        follower.start(new BackgroundPause());
    }

    /**
     * Applies all records up to the journal's current end.
     *
     * @throws io.otedama.error.StoreException if the store rejects a write; the next call resumes there
     * @throws JournalException when the journal cannot be read or does not begin at its first record
     */
    public void catchUp() {
        follower.catchUp(sequence -> {});
    }

    /**
     * Clears the store and rebuilds it from the journal. No other projector may write to the store meanwhile.
     *
     * @param progress periodically receives the current journal sequence
     * @throws io.otedama.error.StoreException if the store rejects a write
     * @throws JournalException when the journal cannot be read or does not begin at its first record
     */
    public static void rebuild(JournalSource journal, QueryStore store, LongConsumer progress) {
        JournalScan.requireKnownRules(journal); // First, so that a store which cannot be refilled is not cleared.
        try (StoreFollower follower = new StoreFollower(journal, store)) {
            follower.rebuild(progress);
        } // closing saves the store's position
    }

    /**
     * Returns whether a store at the given position is unusable with this journal: the position matches none of its
     * records, and the records needed for a rebuild were pruned. Returns false for an empty store.
     */
    public static boolean isForeign(JournalSource journal, StorePosition stored) {
        long first = journal.firstSequence();
        if (first == 1 || stored.sequence() == 0 || stored.sequence() == first - 1) {
            return false; // the store can be rebuilt, or no retained record contradicts it
        }
        try (JournalCursor records = journal.readFrom(stored.sequence())) {
            return !records.next() || !StoreProjection.isAfter(records.record(), stored);
        } catch (JournalException e) {
            return true; // the journal has no record at the store's position
        }
    }

    /** Returns the projector's health, including its position for comparison with the journal's last durable record. */
    public ComponentHealth health() {
        return follower.health();
    }

    /** Catches up once more and stops the thread. The next start applies any remaining records. */
    @Override
    public void close() {
        follower.close();
    }
}
