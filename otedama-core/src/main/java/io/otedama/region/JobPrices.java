package io.otedama.region;

import io.otedama.error.JournalException;
import io.otedama.job.JobTable;
import io.otedama.region.BatchEntry.JobPrice;
import io.otedama.spi.JobRecord;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.JournalSource;
import io.otedama.spi.RecordType;
import io.otedama.spi.RecordView;
import io.otedama.spi.RegionBatchRecord.Reward;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.function.Predicate;

/**
 * The prices of one run's jobs, for an export that starts in the middle of that run. The journal before that point is
 * searched only as far back as a share requires. Not thread-safe.
 */
final class JobPrices implements LongFunction<JobPrice> {
    private static final int FIRST_SEARCH_RECORDS = 1_024;

    private final JournalSource journal;
    private final long runStart;
    private final TreeMap<Long, JobPrice> byNumber = new TreeMap<>();
    private final JobRecord job = new JobRecord();
    private long searchedFrom;

    JobPrices(JournalSource journal, long runStart, long exportStart) {
        this.journal = journal;
        this.runStart = runStart;
        this.searchedFrom = exportStart;
    }

    void onJob(RecordView record) {
        job.wrap(record);
        Reward reward = new Reward(job.subsidy(), Math.max(0, job.coinbaseValue() - job.subsidy()));
        byNumber.put(job.jobNumber(), new JobPrice(job.height(), reward));
        if (byNumber.size() > 2 * JobTable.MAX_JOBS) {
            byNumber.pollFirstEntry();
        }
    }

    /** Returns a job's price. If its record has been pruned, the next job that the journal still has stands in. */
    @Override
    public JobPrice apply(long number) {
        long oldest = Math.max(runStart, journal.firstSequence());
        for (long records = FIRST_SEARCH_RECORDS;
                !byNumber.containsKey(number) && searchedFrom > oldest;
                records *= 2) {
            long end = searchedFrom;
            long start = Math.max(oldest, end - records);
            readJobs(start, record -> record.sequence() < end);
            searchedFrom = start;
        }
        if (byNumber.isEmpty()) {
            readJobs(oldest, record -> byNumber.isEmpty());
        }
        if (byNumber.isEmpty()) {
            throw new JournalException("the journal has no job record from record " + oldest + " on");
        }
        return Objects.requireNonNullElse(byNumber.ceilingEntry(number), byNumber.lastEntry())
                .getValue();
    }

    private void readJobs(long from, Predicate<RecordView> isWanted) {
        try (JournalCursor cursor = journal.readWithoutShares(from)) {
            while (cursor.next() && isWanted.test(cursor.record())) {
                if (cursor.record().type() == RecordType.JOB) {
                    onJob(cursor.record());
                }
            }
        }
    }
}
