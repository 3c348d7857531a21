package io.otedama.accounting;

import io.otedama.job.JobTable;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * The subsidy and the transaction fees of each of the pool's own jobs that can still earn credit. It has the slots of
 * the {@link JobTable}, so it forgets no job that the table still has. Allocates nothing per job or share. Not
 * thread-safe.
 */
final class JobRewards {
    private static final int SLOTS = JobTable.MAX_JOBS;
    private static final long NO_JOB = -1;

    private final long[] numbers = new long[SLOTS];
    private final long[] subsidies = new long[SLOTS];
    private final long[] fees = new long[SLOTS];

    JobRewards() {
        clear();
    }

    /** Forgets all jobs. Their numbers restart with every start of the pool. */
    void clear() {
        Arrays.fill(numbers, NO_JOB);
    }

    void put(long jobNumber, long subsidy, long jobFees) {
        int slot = slot(jobNumber);
        numbers[slot] = jobNumber;
        subsidies[slot] = subsidy;
        fees[slot] = jobFees;
    }

    boolean contains(long jobNumber) {
        return jobNumber != NO_JOB && numbers[slot(jobNumber)] == jobNumber;
    }

    /** Returns the subsidy of a job that this instance {@linkplain #contains contains}, in base units. */
    long subsidy(long jobNumber) {
        return subsidies[slot(jobNumber)];
    }

    /** Returns a job's transaction fees in base units; 0 if the job is unknown. */
    long fees(long jobNumber) {
        return contains(jobNumber) ? fees[slot(jobNumber)] : 0;
    }

    private static int slot(long jobNumber) {
        return Math.floorMod(jobNumber, SLOTS);
    }

    void write(StateWriter out) {
        out.putAll(
                IntStream.range(0, SLOTS)
                        .filter(slot -> numbers[slot] != NO_JOB)
                        .boxed()
                        .toList(),
                slot -> out.putLong(numbers[slot]).putLong(subsidies[slot]).putLong(fees[slot]));
    }

    void read(StateReader in) {
        for (int i = in.getInt(); i > 0; i--) {
            put(in.getLong(), in.getLong(), in.getLong());
        }
    }
}
