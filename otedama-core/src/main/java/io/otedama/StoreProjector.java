package io.otedama;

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
 * Keeps a {@link QueryStore} up with a journal, on a thread of its own. It reads what the pool has made durable and nothing
 * else of the pool: a store that is locked, slow or gone makes answers old, and never holds up a share. A pool that has a
 * {@link PoolBuilder#store} does this by itself.
 *
 * <p>Owns neither journal nor store. Any thread may call; calls that move it on wait for each other.
 */
public final class StoreProjector implements AutoCloseable {
    /** Records that go into one transaction at most. */
    public static final int MAX_BATCH_RECORDS = StoreFollower.MAX_BATCH_RECORDS;

    private final StoreFollower follower;

    public StoreProjector(JournalSource journal, QueryStore store) {
        this.follower = new StoreFollower(journal, store);
    }

    /** Begins to follow; returns at once. */
    public void start() {
        follower.start(new BackgroundPause());
    }

    /**
     * Brings the store up to the journal's end as it is now.
     *
     * @throws io.otedama.error.StoreException when the store does not take it; the next call goes on from there
     * @throws JournalException when the journal cannot be read or does not begin at its first record
     */
    public void catchUp() {
        follower.catchUp(sequence -> {});
    }

    /**
     * Empties the store and fills it again from the journal. Nobody else may follow into the same store meanwhile.
     *
     * @param progress told the sequence from time to time
     * @throws io.otedama.error.StoreException when the store does not take it
     * @throws JournalException when the journal cannot be read or does not begin at its first record
     */
    public static void rebuild(JournalSource journal, QueryStore store, LongConsumer progress) {
        try (StoreFollower follower = new StoreFollower(journal, store)) {
            follower.rebuild(progress);
        } // which keeps where it ended
    }

    /**
     * Whether a store at that position is of no use for this journal: it is not behind one of its records, and the journal has dropped those
     * that would fill it again. An empty store is not called so.
     */
    public static boolean isForeign(JournalSource journal, StorePosition stored) {
        long first = journal.firstSequence();
        if (first == 1 || stored.sequence() == 0 || stored.sequence() == first - 1) {
            return false; // no record can tell
        }
        try (JournalCursor records = journal.readFrom(stored.sequence())) {
            return !records.next() || !StoreProjection.isBehind(records.record(), stored);
        } catch (JournalException e) {
            return true; // it has no such record
        }
    }

    /** With how far it is, to be compared with the journal's last durable record. */
    public ComponentHealth health() {
        return follower.health();
    }

    /** Ends the thread, after one last look at the journal. What the store has not applied, the next start applies. */
    @Override
    public void close() {
        follower.close();
    }
}
