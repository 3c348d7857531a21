package io.otedama.spi;

import io.otedama.annotation.Internal;
import java.util.Optional;

/**
 * The write side of a database that mirrors the journal for queries. It holds nothing that the journal does not, so it
 * can be rebuilt. It is called by one thread at a time, concurrently with {@link PoolQuery} readers. Every method may
 * throw {@link io.otedama.error.StoreException} if the store is locked, slow or unavailable; the caller retries.
 */
public interface QueryStore extends AutoCloseable {
    /**
     * Binds the store to the journal that it mirrors, before it is filled. Must not block. If it holds rows from
     * another journal, a store that other pools can reach rejects all further calls, and any other store is cleared and
     * rebuilt.
     */
    default void belongTo(JournalSource journal) {}

    /** Returns the last journal record that the store has applied, or {@link StorePosition#NONE} if it is empty. */
    StorePosition position();

    /**
     * Applies all rows and the new position in one atomic transaction.
     *
     * @throws io.otedama.error.StoreException also if the store is not at {@link StoreBatch#after()}, which indicates
     *     another writer, or if a row refers to an account that is in neither this batch nor an earlier one
     */
    void apply(StoreBatch batch);

    /**
     * Saves the projector's checkpoint, replacing the previous one. Without a checkpoint, the next start replays the
     * whole journal. On return it must survive a power loss, since the journal may then prune earlier records.
     *
     * @return false if this store does not support checkpoints
     */
    default boolean keep(byte[] state) {
        return false;
    }

    /** Returns the last checkpoint saved by {@link #keep}; empty after {@link #clear}. */
    default Optional<byte[]> kept() {
        return Optional.empty();
    }

    /**
     * Returns whether the store lacks rows for records that it has applied, because an older version filled it. The pool
     * then clears and rebuilds it, provided that the journal is complete.
     */
    default boolean lacksHistory() {
        return false;
    }

    /** Returns whether the store's rows survive the loss of the pool's data directory, as those on a server do. */
    default boolean outlivesDataDirectory() {
        return true;
    }

    /** Returns whether its entries may carry {@link PaidDays}, which it then returns only from {@link PoolQuery#statementWithPaidDays}. */
    @Internal
    default boolean keepsPaidDays() {
        return false;
    }

    /** Deletes all rows, the position and the checkpoint in one transaction. */
    void clear();

    /**
     * Returns the thread-safe read side, which is valid until the store closes. If it caches results, drop them in
     * {@link #apply}, or a listener may not find what an event has announced.
     */
    PoolQuery query();

    /**
     * Opens a separate store for a merge-mined coin. The caller closes it.
     *
     * @param chain the coin's chain name
     * @return empty if this store does not support other coins
     */
    default Optional<QueryStore> ofCoin(String chain) {
        return Optional.empty();
    }

    /** Releases the store's files or connections. */
    @Override
    void close();
}
