package io.otedama.snapshot;

import io.otedama.spi.JournalCursor;
import io.otedama.spi.JournalSource;
import io.otedama.spi.RecordView;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A journal wrapper that reports the reader's progress, so that a long replay at start-up is not mistaken for a hang.
 *
 * @param intervalNanos the minimum time between two reports
 * @param told receives the last sequence read
 * @deprecated public only for Otedama's own modules; there is no replacement
 */
@Deprecated(forRemoval = true)
@SuppressWarnings("removal")
public record ProgressJournal(JournalSource journal, long intervalNanos, LongConsumer told) implements JournalSource {
    /** The number of records between two checks of the clock. */
    static final int STEP = 1_024;

    private static final Logger LOG = LoggerFactory.getLogger(ProgressJournal.class);
    private static final long LOG_INTERVAL_NS = TimeUnit.SECONDS.toNanos(10);

    /**
     * Returns a wrapper that logs its progress.
     *
     * @param why the purpose of the replay, in a few words
     */
    public static ProgressJournal logged(JournalSource journal, String why) {
        return new ProgressJournal(
                journal,
                LOG_INTERVAL_NS,
                sequence -> LOG.info("Replaying the journal for {}, at record {}", why, sequence));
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
    public boolean hasTargetsInShares() {
        return journal.hasTargetsInShares();
    }

    private final class Cursor implements JournalCursor {
        private final JournalCursor records;
        private long toldNanos = System.nanoTime();
        private int read;

        Cursor(JournalCursor records) {
            this.records = records;
        }

        @Override
        public boolean next() {
            boolean found = records.next();
            if (found && ++read % STEP == 0 && System.nanoTime() - toldNanos >= intervalNanos) {
                toldNanos = System.nanoTime();
                told.accept(records.record().sequence());
            }
            return found;
        }

        @Override
        public RecordView record() {
            return records.record();
        }

        @Override
        public void close() {
            records.close();
        }
    }
}
