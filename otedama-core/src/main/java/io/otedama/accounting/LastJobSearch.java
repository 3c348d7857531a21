package io.otedama.accounting;

import io.otedama.spi.JobRecord;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.JournalSource;
import io.otedama.spi.RecordType;
import io.otedama.spi.RecordView;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds the newest job of one growing journal. Each search reads only records that no earlier one has covered, so the
 * payments of a large run do not each reread all of its transfers. Thread-safe.
 */
public final class LastJobSearch {
    /** The initial window when searching backwards. */
    private static final long FIRST_WINDOW = 1_000;

    private final JobRecord job = new JobRecord();
    private @Nullable LastJob newest;

    /** The sequence after the last record that was read. Records that were not durable yet are left to the next search. */
    private long searchedEnd;

    private boolean keepsCursor;

    /** Reads on from {@link #searchedEnd}; null unless a search has run within {@link #keepingCursor}. */
    private @Nullable JournalCursor tail;

    /**
     * Finds the newest job up to a record, or up to that of an earlier search if that was later.
     *
     * @param lastSequence the sequence of a record that the journal contains
     */
    public synchronized Optional<LastJob> upTo(JournalSource journal, long lastSequence) {
        if (tail != null) {
            readOn(tail, lastSequence);
        } else {
            searchBackwards(journal, lastSequence);
            tail = keepsCursor ? journal.readFrom(Math.max(journal.firstSequence(), searchedEnd)) : null;
        }
        return Optional.ofNullable(newest);
    }

    /**
     * Runs a task whose searches follow each other closely, and lets them share one cursor. A journal on disk positions
     * each new cursor by reading its segment from the start.
     */
    public void keepingCursor(Runnable task) {
        setKeepsCursor(true);
        try {
            task.run();
        } finally {
            setKeepsCursor(false);
        }
    }

    private synchronized void setKeepsCursor(boolean keeps) {
        keepsCursor = keeps;
        JournalCursor open = tail;
        tail = null;
        if (open != null) {
            open.close();
        }
    }

    private void readOn(JournalCursor cursor, long lastSequence) {
        while (searchedEnd <= lastSequence && cursor.next()) {
            newest = jobOr(newest, cursor.record());
            searchedEnd = cursor.record().sequence() + 1;
        }
    }

    private void searchBackwards(JournalSource journal, long lastSequence) {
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
    }

    /**
     * The result of reading a range of records.
     *
     * @param job the last job in the range; null if there is none
     * @param readEnd the sequence after the last record that was read; 0 if there was none
     */
    private record Scan(@Nullable LastJob job, long readEnd) {}

    private Scan scan(JournalSource journal, long start, long end) {
        LastJob last = null;
        long readEnd = 0;
        try (JournalCursor cursor = journal.readFrom(start)) {
            while (cursor.next() && cursor.record().sequence() < end) {
                readEnd = cursor.record().sequence() + 1;
                last = jobOr(last, cursor.record());
            }
        }
        return new Scan(last, readEnd);
    }

    /** Returns the record's job if it has one with a template, and otherwise the previous job. */
    private @Nullable LastJob jobOr(@Nullable LastJob previous, RecordView record) {
        return job.wrap(record).type() == RecordType.JOB && job.hasTemplate()
                ? new LastJob(job.epochMillis(), job.jobNumber(), job.ownTip(), job.height() - 1)
                : previous;
    }
}
