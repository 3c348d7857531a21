package io.otedama.pipeline;

import io.otedama.accounting.Accounting;
import io.otedama.annotation.Internal;
import io.otedama.internal.FutureResults;
import io.otedama.spi.JournalSource;
import io.otedama.spi.RecordView;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Access to one coin's ledger through the share pipeline: appends records and runs queries in journal order.
 * Thread-safe, but must not be called from a pipeline thread.
 */
@Internal
@SuppressWarnings("exports") // only other packages of this module use it
public interface BooksGate {
    /**
     * Appends a record to the journal and applies it to this ledger.
     *
     * @param record complete except for its sequence; do not modify it afterwards
     * @return completes with the sequence once the record is durable, or exceptionally if the journal or ledger rejects
     *     it
     */
    CompletableFuture<Long> publish(RecordView record);

    /** Runs a query between two records, on the ledger's thread. */
    <T extends @Nullable Object> CompletableFuture<T> query(Function<Accounting, T> query);

    /**
     * Like {@link #query}, but waits for the result.
     *
     * @throws io.otedama.error.PoolException if the ledger does not respond
     */
    default <T extends @Nullable Object> T ask(Function<Accounting, T> query) {
        return FutureResults.await(query(query), "the ledger did not respond; the pool is overloaded or has stopped");
    }

    /**
     * Like {@link #publish}, and waits until the record is durable.
     *
     * @return its sequence
     * @throws io.otedama.error.PoolException if the journal or ledger rejects the record or does not respond
     */
    default long write(RecordView record) {
        String type = record.type().name().toLowerCase(Locale.ROOT);
        return FutureResults.await(publish(record), "could not write the " + type + " record to the journal");
    }

    /** Returns this coin's view of the journal. */
    JournalSource journal();

    /** Returns whether this ledger belongs to a pool that has finished shutting down. */
    default boolean isPoolClosed() {
        return false;
    }
}
