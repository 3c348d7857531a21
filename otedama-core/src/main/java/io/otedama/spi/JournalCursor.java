package io.otedama.spi;

/** Reads journal records in sequence order. Not thread-safe. */
public interface JournalCursor extends AutoCloseable {
    /**
     * Moves to the next durable record.
     *
     * @return false if there is none yet; the call may be repeated later
     */
    boolean next();

    /** Returns the current record. The object is reused, and is valid only until the next call of {@link #next()}. */
    RecordView record();

    @Override
    void close();
}
