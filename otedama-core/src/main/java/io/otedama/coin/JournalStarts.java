package io.otedama.coin;

import io.otedama.accounting.JournalScan;
import io.otedama.internal.RecentMap;
import io.otedama.job.JobTable;
import io.otedama.spi.BootRecord;
import io.otedama.spi.JobRecord;
import io.otedama.spi.JournalSource;
import io.otedama.spi.RecordType;
import io.otedama.spi.RecordView;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * An index of the pool runs in a journal, from one BOOT record to the next. A block that is missing from the journal
 * was found at the very end of a run. The end of that run therefore tells when the block was found, if the saved
 * information about the block does not. Not thread-safe.
 */
public final class JournalStarts {
    /**
     * The number of jobs remembered from the end of a run; a block that is missing from the journal can only be on one
     * of them.
     */
    private static final int LAST_JOBS = 64;

    private final Deque<Start> newestFirst = new ArrayDeque<>();

    static JournalStarts of(JournalSource journal) {
        JournalStarts starts = new JournalStarts();
        JournalScan.withoutShares(journal, journal.firstSequence(), starts::apply);
        return starts;
    }

    /** Applies a record. Call in journal order; shares may be skipped. */
    public void apply(RecordView record) {
        if (newestFirst.isEmpty()) { // The first run's BOOT record may have been deleted.
            newestFirst.push(new Start(0, record.epochMillis()));
        }
        Start current = newestFirst.getFirst();
        if (record.type() == RecordType.BOOT) {
            current.end(record.sequence() - 1);
            newestFirst.push(new Start(BootRecord.of(record).bootNumber(), record.epochMillis()));
        } else if (record.type() == RecordType.JOB) {
            JobRecord job = JobRecord.of(record);
            current.jobs.put(job.jobNumber(), new Job(job.height(), job.sequence()));
        }
    }

    /** Returns the newest run that matches. */
    public Optional<Start> find(Predicate<Start> filter) {
        return newestFirst.stream().filter(filter).findFirst();
    }

    /** A job, with the sequence of its journal record. */
    public record Job(int height, long sequence) {}

    /** One run of the pool: the records from one BOOT record to the next. */
    public static final class Start {
        final long boot;
        final long epochMillis;
        private Map<Long, Job> jobs = RecentMap.byAge(JobTable.MAX_JOBS);
        private long lastSequence = Long.MAX_VALUE;

        private Start(long boot, long epochMillis) {
            this.boot = boot;
            this.epochMillis = epochMillis;
        }

        private void end(long sequence) {
            lastSequence = sequence;
            Map<Long, Job> last = RecentMap.byAge(LAST_JOBS);
            jobs.forEach(last::put);
            jobs = last;
        }

        public boolean hasEnded() {
            return lastSequence != Long.MAX_VALUE;
        }

        /** Returns the sequence of the run's last record, or {@link Long#MAX_VALUE} while the run continues. */
        public long lastSequence() {
            return lastSequence;
        }

        /** Returns the job with this number, if it is among the last jobs of the run. */
        public Optional<Job> job(long number) {
            return Optional.ofNullable(jobs.get(number));
        }
    }
}
