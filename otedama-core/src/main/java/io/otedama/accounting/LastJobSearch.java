package io.otedama.accounting;

import io.otedama.spi.JobRecord;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.JournalSource;
import io.otedama.spi.RecordType;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds the newest job of one growing journal. Each search reads only records that no earlier one has covered, so the
 * payments of a large run do not each reread all of its transfers. Thread-safe.
 */
public final class LastJobSearch {
    /** The initial window when searching backwards. */
    private static final long FIRST_WINDOW = 1_000;

    private @Nullable LastJob newest;

    /** The sequence after the last record that was read. Records that were not durable yet are left to the next search. */
    private long searchedEnd;

    /**
     * Finds the newest job up to a record, or up to that of an earlier search if that was later.
     *
     * @param lastSequence the sequence of a record that the journal contains
     */
    public synchronized Optional<LastJob> upTo(JournalSource journal, long lastSequence) {
        long first = Math.max(journal.firstSequence(), searchedEnd);
        long readEnd = searchedEnd;
        LastJob found = null;
        for (long end = lastSequence + 1, window = FIRST_WINDOW; end > first && found == null; window *= 10) {
            long start = Math.max(first, end - window);
            Scan scan = scan(journal, start, end);
            found = scan.job();
            readEnd = Math.max(readEnd, scan.readEnd());
            end = start;
        }
        searchedEnd = readEnd;
        newest = found == null ? newest : found;
        return Optional.ofNullable(newest);
    }

    /**
     * The result of reading a range of records.
     *
     * @param job the last job in the range; null if there is none
     * @param readEnd the sequence after the last record that was read; 0 if there was none
     */
    private record Scan(@Nullable LastJob job, long readEnd) {}

    private static Scan scan(JournalSource journal, long start, long end) {
        JobRecord job = new JobRecord();
        LastJob last = null;
        long readEnd = 0;
        try (JournalCursor cursor = journal.readFrom(start)) {
            while (cursor.next() && cursor.record().sequence() < end) {
                readEnd = cursor.record().sequence() + 1;
                if (job.wrap(cursor.record()).type() == RecordType.JOB && job.hasTemplate()) {
                    last = new LastJob(job.epochMillis(), job.ownTip(), job.height() - 1);
                }
            }
        }
        return new Scan(last, readEnd);
    }
}
