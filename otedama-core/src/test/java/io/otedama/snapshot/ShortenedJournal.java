package io.otedama.snapshot;

import io.otedama.error.JournalException;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.RecordView;
import io.otedama.spi.ShareJournal;

/** A journal whose oldest records were deleted. It records the retention that was requested. Thread-safe. */
final class ShortenedJournal implements ShareJournal {
    private final ShareJournal delegate;
    private volatile long first;

    /** The sequence last passed to {@code retain}, or 0 before the first call. */
    volatile long retained;

    /** The last record that would survive a power loss if only {@code force} synced to disk. */
    volatile long forced;

    /** The lowest sequence at which any cursor started. */
    volatile long lowestRead = Long.MAX_VALUE;

    /** Whether the journal claims a retention period, such as {@code journal.days}. */
    volatile boolean dropsOldRecords;

    ShortenedJournal(ShareJournal delegate, long first) {
        this.delegate = delegate;
        this.first = first;
    }

    void shorten(long newFirst) {
        first = newFirst;
    }

    @Override
    public long append(RecordView record) {
        return delegate.append(record);
    }

    @Override
    public void flush() {
        delegate.flush();
    }

    @Override
    public long durableSequence() {
        return delegate.durableSequence();
    }

    @Override
    public void force() {
        forced = delegate.durableSequence();
    }

    @Override
    public boolean dropsOldRecords() {
        return dropsOldRecords;
    }

    @Override
    public void retain(long sequence) {
        retained = sequence;
    }

    @Override
    public JournalCursor readFrom(long sequence) {
        if (sequence < first) {
            throw new JournalException("record " + sequence + " was deleted, the first one is " + first);
        }
        lowestRead = Math.min(lowestRead, sequence);
        return delegate.readFrom(sequence);
    }

    @Override
    public long firstSequence() {
        return first;
    }

    @Override
    public void close() {
        delegate.close();
    }
}
