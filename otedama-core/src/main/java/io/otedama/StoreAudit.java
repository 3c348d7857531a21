package io.otedama;

import io.otedama.coin.OfflineReplay;
import io.otedama.error.JournalException;
import io.otedama.error.StoreException;
import io.otedama.history.StoreComparison;
import io.otedama.history.StoreContent;
import io.otedama.spi.JournalSource;
import io.otedama.spi.PoolQuery;
import io.otedama.spi.StorePosition;
import java.util.Optional;
import java.util.function.LongConsumer;

/**
 * A store against the journal it is a copy of: every account, block, credit, payment and round, at the record that the store goes
 * up to. Neither workers nor the history of hash rates are compared.
 */
public final class StoreAudit {
    private final StorePosition position;
    private final StoreContent stored;

    private StoreAudit(StorePosition position, StoreContent stored) {
        this.position = position;
        this.stored = stored;
    }

    /**
     * Reads a store, which may be closed before the journal is read: while somebody reads from one moment, the file of a running pool
     * grows with every change.
     *
     * @param store answers from one moment, whoever writes meanwhile
     * @throws StoreException when the store cannot be read
     */
    public static StoreAudit of(PoolQuery store) {
        return new StoreAudit(store.position(), StoreContent.of(store));
    }

    /** Both at once: {@link #of}, then {@link #firstDifference(JournalSource, LongConsumer)}. */
    public static Optional<String> firstDifference(JournalSource journal, PoolQuery store, LongConsumer progress) {
        return of(store).firstDifference(journal, progress);
    }

    /** The last journal record in the store. */
    public long sequence() {
        return position.sequence();
    }

    /**
     * Recomputes what the store should have.
     *
     * @param progress told the sequence from time to time
     * @return what differs first, and how; empty when all is equal, as an empty store is
     * @throws JournalException when the journal cannot be read, or does not begin at its first record
     * @throws IllegalStateException when a record contradicts the books
     */
    public Optional<String> firstDifference(JournalSource journal, LongConsumer progress) {
        StoreComparison comparison = compare(journal);
        new OfflineReplay(journal, null, progress, note -> {})
                .run(comparison.projection(), books -> comparison.afterRecord())
                .close();
        return comparison.firstDifference();
    }

    /** Begins to compare with a journal whose records somebody else applies. */
    StoreComparison compare(JournalSource journal) {
        return new StoreComparison(position, stored, journal);
    }
}
