package io.otedama.accounting;

import io.otedama.chain.Hash256;
import io.otedama.spi.JobRecord;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.JournalSource;
import io.otedama.spi.RecordType;
import java.util.Optional;

/**
 * The newest job in a part of the journal, which shows how far the chain was at that point.
 *
 * @param tip the block on which the job was built
 * @param tipHeight the height of that block
 */
public record LastJob(long epochMillis, Hash256 tip, int tipHeight) {
    /** The initial window when searching backwards. */
    private static final long FIRST_WINDOW = 1_000;

    /**
     * Finds the newest job up to a record.
     *
     * @param lastSequence the sequence of a record that the journal contains
     */
    public static Optional<LastJob> upTo(JournalSource journal, long lastSequence) {
        Optional<LastJob> found = Optional.empty();
        long first = journal.firstSequence();
        for (long end = lastSequence + 1, window = FIRST_WINDOW; end > first && found.isEmpty(); window *= 10) {
            long start = Math.max(first, end - window);
            found = between(journal, start, end);
            end = start;
        }
        return found;
    }

    private static Optional<LastJob> between(JournalSource journal, long start, long end) {
        JobRecord job = new JobRecord();
        LastJob last = null;
        try (JournalCursor cursor = journal.readFrom(start)) {
            while (cursor.next() && cursor.record().sequence() < end) {
                if (job.wrap(cursor.record()).type() == RecordType.JOB && job.hasTemplate()) {
                    last = new LastJob(job.epochMillis(), job.ownTip(), job.height() - 1);
                }
            }
        }
        return Optional.ofNullable(last);
    }
}
