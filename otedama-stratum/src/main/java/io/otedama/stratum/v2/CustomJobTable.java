package io.otedama.stratum.v2;

import io.otedama.job.Job;
import org.jspecify.annotations.Nullable;

/** The last custom jobs of one channel. Event loop only. */
final class CustomJobTable {
    /** Jobs kept; a miner who brings more has left the first ones behind. */
    static final int MAX_JOBS = 16;

    /** Ids of custom jobs have this bit, the pool's own never do. */
    static final long ID_BIT = 0x8000_0000L;

    private final @Nullable Job[] jobs = new Job[MAX_JOBS];
    private final int[] ids = new int[MAX_JOBS];
    private int next;

    static boolean isCustom(long jobId) {
        return (jobId & ID_BIT) != 0;
    }

    /** Keeps a job under its name. */
    void add(long jobId, Job job) {
        ids[next] = (int) jobId;
        jobs[next] = job;
        next = (next + 1) % MAX_JOBS;
    }

    @Nullable
    Job find(long jobId) {
        for (int i = 0; i < MAX_JOBS; i++) {
            if (ids[i] == (int) jobId) {
                return jobs[i];
            }
        }
        return null;
    }
}
