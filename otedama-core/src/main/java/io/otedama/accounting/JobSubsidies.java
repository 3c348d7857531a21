package io.otedama.accounting;

import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import java.util.ArrayList;
import java.util.List;

/**
 * Looks up the block subsidy of a job, so that a late share is valued by its own job's subsidy. It remembers the last
 * {@value #MAX_CHANGES} changes, which covers all jobs that still accept shares. Allocates nothing per share. Not
 * thread-safe.
 */
final class JobSubsidies {
    static final int MAX_CHANGES = 8;

    /** Oldest first. */
    private final List<Change> changes = new ArrayList<>();

    private long newestJob;

    private record Change(long firstJob, long subsidy) {}

    /** Records a job's subsidy. Call in journal order; job numbers restart with every start of the pool. */
    void onJob(long jobNumber, long subsidy) {
        if (jobNumber <= newestJob) {
            changes.clear(); // No share can belong to a job from before the restart.
        }
        newestJob = jobNumber;
        if (changes.isEmpty() || of(jobNumber) != subsidy) {
            changes.add(new Change(jobNumber, subsidy));
        }
        if (changes.size() > MAX_CHANGES) {
            changes.remove(0);
        }
    }

    /**
     * Returns a job's subsidy in base units: the oldest remembered subsidy for an older job, and 0 before the first
     * job.
     */
    long of(long jobNumber) {
        int index = changes.size() - 1;
        while (index > 0 && jobNumber < changes.get(index).firstJob) {
            index--;
        }
        return index < 0 ? 0 : changes.get(index).subsidy;
    }

    void write(StateWriter out) {
        out.putLong(newestJob);
        out.putAll(changes, change -> out.putLong(change.firstJob).putLong(change.subsidy));
    }

    void read(StateReader in) {
        newestJob = in.getLong();
        changes.addAll(in.getList(() -> new Change(in.getLong(), in.getLong())));
    }
}
