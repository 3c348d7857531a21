package io.otedama.spi;

import io.otedama.error.LedgerStoreException;
import java.util.List;

/**
 * Stores ledger snapshots, so that a restart need not replay the whole journal. An unreadable snapshot is recomputed,
 * provided that the journal still has the records. It may be called from any thread, though the pool makes one call at
 * a time. All methods except {@link #close} throw {@link LedgerStoreException} if the store fails or is closed.
 * Test an implementation with {@code LedgerStoreContract}.
 */
public interface LedgerStore extends AutoCloseable {
    /**
     * Saves a snapshot atomically, replacing any with the same sequence. On return it survives a crash or power loss. A
     * failure leaves the other snapshots untouched. Store a copy of every component, including {@link LedgerSnapshot#coins()};
     * the state can be empty or have many megabytes.
     *
     * @throws LedgerStoreException if it cannot be saved
     */
    void save(LedgerSnapshot snapshot);

    /** Returns the sequences of the stored snapshots, newest first. Only {@link #load} checks their integrity. */
    List<Long> sequences();

    /**
     * Returns the snapshot with this sequence, verified against its digest.
     *
     * @throws LedgerStoreException if it is missing, damaged or written by a newer version; the message names the
     *     sequence, the cause and the location
     */
    LedgerSnapshot load(long sequence);

    /** Deletes a snapshot, even a corrupt one. Does nothing if it does not exist. */
    void delete(long sequence);

    /** Releases all resources. Idempotent. */
    @Override
    void close();
}
