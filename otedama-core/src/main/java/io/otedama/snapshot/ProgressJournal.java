package io.otedama.snapshot;

import io.otedama.annotation.Internal;
import io.otedama.internal.Log;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.JournalSource;
import io.otedama.spi.RecordView;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;

/**
 * A journal wrapper that reports the reader's progress, so that a long replay at start-up is not mistaken for a hang.
 *
 * @param intervalNanos the minimum time between two reports
 * @param told receives the last sequence read
 */
@Internal
public record ProgressJournal(JournalSource journal, long intervalNanos, LongConsumer told) implements JournalSource {
    /** The number of records between two checks of the clock. */
    static final int CLOCK_CHECK_RECORDS = 1_024;

    private static final Log LOG = Log.of(ProgressJournal.class);
    private static final long LOG_INTERVAL_NS = TimeUnit.SECONDS.toNanos(10);

    /**
     * Returns a wrapper that logs its progress.
     *
     * @param purpose the purpose of the replay, in a few words
     */
    public static ProgressJournal logged(JournalSource journal, String purpose) {
        return new ProgressJournal(
                journal,
                LOG_INTERVAL_NS,
                sequence -> LOG.info("Replaying the journal for {}, at record {}", purpose, sequence));
    }

    @Override
    public JournalCursor readFrom(long sequence) {
        return new Cursor(journal.readFrom(sequence));
    }

    @Override
    public JournalCursor readWithoutShares(long sequence) {
        return new Cursor(journal.readWithoutShares(sequence));
    }

    @Override
    public long firstSequence() {
        return journal.firstSequence();
    }

    @Override
    public boolean isPoolPaid() {
        return journal.isPoolPaid();
    }

    @Override
    @SuppressWarnings("deprecation") // The wrapped journal may override it.
    public boolean hasTargetsInShares() {
        return journal.hasTargetsInShares();
    }

    private final class Cursor implements JournalCursor {
        private final JournalCursor delegate;
        private long lastReportNanos = System.nanoTime();
        private int recordsRead;

        Cursor(JournalCursor delegate) {
            this.delegate = delegate;
        }

        @Override
        public boolean next() {
            boolean found = delegate.next();
            if (found
                    && ++recordsRead % CLOCK_CHECK_RECORDS == 0
                    && System.nanoTime() - lastReportNanos >= intervalNanos) {
                lastReportNanos = System.nanoTime();
                told.accept(delegate.record().sequence());
            }
            return found;
        }

        @Override
        public RecordView record() {
            return delegate.record();
        }

        @Override
        public void close() {
            delegate.close();
        }
    }
}
