package io.otedama.spi;

import io.otedama.annotation.Internal;

/**
 * The append-only log of everything that changes the ledger. One writer: {@code append} and {@code flush} are called on
 * the pipeline's journal thread only. Sequences start at 1 and have no gaps.
 */
public interface ShareJournal extends JournalSource, AutoCloseable {
    /**
     * Appends a copy of the record to the log. It is not durable until the next flush.
     *
     * @return the record's sequence, which is also written into the stored record
     * @throws io.otedama.error.JournalException if the record cannot be appended; the log is then unchanged
     */
    long append(RecordView record);

    /**
     * Makes all appended records durable, to the degree that this journal guarantees. Called once per batch.
     *
     * @throws io.otedama.error.JournalException if that fails. All records after {@link #durableSequence()} are then
     *     rolled back: they are never read, even after a restart, and their sequences are reused. A journal that cannot
     *     guarantee this must reject all further appends. The caller acknowledges none of those records and may append
     *     them again.
     */
    void flush();

    /** Returns the last sequence that survives a crash, or 0 if there is none. Thread-safe. */
    long durableSequence();

    /**
     * Protects all records from {@code sequence} on against pruning, until this is called with a later sequence. Before
     * the first call, the journal's own policy applies. Records already pruned stay lost, so check {@link
     * #firstSequence()} afterwards if you need them. Thread-safe.
     */
    void retain(long sequence);

    /** Returns whether this journal prunes old records, within the limit set by {@link #retain}. */
    default boolean dropsOldRecords() {
        return false;
    }

    /**
     * Allows the journal to compact the shares before {@code sequence} by {@linkplain ShareRecord#cutHash truncating}
     * their header hashes, which no restart needs. Every record stays readable. Thread-safe and non-blocking.
     */
    default void archiveBefore(long sequence) {}

    /**
     * Fsyncs all durable records so that they also survive a power loss, for journals whose flush guarantees less.
     * Called before saving data that depends on them. Thread-safe; blocks.
     *
     * @throws io.otedama.error.JournalException if the sync fails
     */
    default void force() {}

    /**
     * Returns the newest {@link BootRecord} format that all readers of this journal support. A start writes no newer
     * one.
     */
    default int bootFormat() {
        return BootRecord.newestFormat();
    }

    /** Returns whether other hosts hold this journal too, and may continue it. */
    @Internal
    default boolean isReplicated() {
        return false;
    }

    /** Returns whether the journal is accepting records, and if not, why. Thread-safe. */
    default ComponentHealth health() {
        return ComponentHealth.up("journal", "accepting records");
    }

    @Override
    void close();
}
