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

    /** @throws io.otedama.error.JournalException if the journal's first records have been deleted */
    public StoreComparison(StorePosition position, StoreContent stored, JournalSource journal) {
        StoreFollower.requireCompleteJournal(journal);
        this.position = position;
        this.stored = stored;

        this.projection = new StoreProjection(journal);
    }

    /** Returns the projection, to which the caller must apply every journal record from the first one on. */
    public StoreProjection projection() {
        return projection;
    }

    private long sequence() {
        return projection.accounting().lastSequence();
    }

    /** Advances the comparison, and returns whether it is complete. Call before the first record and after each one. */
    public boolean afterRecord() {
        boolean isAtStorePosition = sequence() == position.sequence();
        if (isAtStorePosition || sequence() % StoreFollower.MAX_BATCH_RECORDS == 0) {
            StoreBatch batch = projection.take();
            if (batch != null && !isDone) {
                expected.add(batch);
            }
        }
        if (isAtStorePosition) {
            isDone = true;
            difference = projection.isAt(position)
                    ? stored.firstDifference(expected)
                    : Optional.of("position: record " + sequence() + " differs between the store and the journal");
        }
        return isDone;
    }

    /** Returns the first difference, or empty if the store matches the journal. Call after the last record. */
    public Optional<String> firstDifference() {
        return isDone
                ? difference
                : Optional.of("position: the store goes up to record " + position.sequence()
                        + "; the journal ends with record " + sequence());
    }
}
