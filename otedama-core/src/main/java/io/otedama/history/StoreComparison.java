package io.otedama.history;

import io.otedama.spi.JournalSource;
import io.otedama.spi.StoreBatch;
import io.otedama.spi.StorePosition;
import java.util.Optional;

/**
 * Verifies a query store against its journal: recomputes the expected rows during a replay, and compares them with the
 * store's rows when the replay reaches the last record that the store has applied. Not thread-safe.
 */
public final class StoreComparison {
    private final StorePosition position;
    private final StoreContent stored;
    private final StoreProjection projection;
    private final StoreContent expected = new StoreContent();
    private boolean isDone;
    private Optional<String> difference = Optional.empty();

    /**
     * @throws io.otedama.error.JournalException when the journal does not begin at its first record
     */
    public StoreComparison(StorePosition position, StoreContent stored, JournalSource journal) {
        StoreFollower.requireWhole(journal);
        this.position = position;
        this.stored = stored;

        this.projection = new StoreProjection(journal);
    }

    /** Takes every record of the journal, from its first one on. */
    public StoreProjection projection() {
        return projection;
    }

    private long sequence() {
        return projection.books().lastSequence();
    }

    /** To be called before the first record and after each; returns whether the store is compared by now. */
    public boolean afterRecord() {
        boolean isThere = sequence() == position.sequence();
        if (isThere || sequence() % StoreFollower.MAX_BATCH_RECORDS == 0) {
            StoreBatch batch = projection.take();
            if (batch != null && !isDone) {
                expected.add(batch);
            }
        }
        if (isThere) {
            isDone = true;
            difference = projection.isAt(position)
                    ? stored.firstDifference(expected)
                    : Optional.of("position: record " + sequence() + " differs between the store and the journal");
        }
        return isDone;
    }

    /** After the last record; empty when all is equal. */
    public Optional<String> firstDifference() {
        return isDone
                ? difference
                : Optional.of("position: the store goes up to record " + position.sequence()
                        + "; the journal ends with record " + sequence());
    }
}
