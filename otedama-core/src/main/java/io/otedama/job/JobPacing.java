package io.otedama.job;

import java.util.concurrent.TimeUnit;

/**
 * Rate-limits jobs so that the {@value JobTable#MAX_JOBS_PER_BLOCK} allowed per chain tip last until the next
 * block. Immutable.
 *
 * <p>The more jobs a tip has had, the longer the pool waits before the next one. The last two columns give the minimum
 * delay before a job that changes share difficulties, and before a job for a new merge-mined block. "Interval" is the
 * configured refresh interval.
 *
 * <pre>
 *   jobs so far   refresh every      difficulty change after        merge-mined block after
 *   0..63         interval           1 s                            1 s
 *   64..127       interval           5 s                            1 s
 *   128..191      interval           never                          5 s
 *   192..239      interval * 2       never                          interval
 *   240..255      interval * 60      never                          never
 * </pre>
 *
 * <p>A large pool always has a pending difficulty change, so such jobs may use only half of the allowance, which
 * lasts about six minutes; later changes wait for the next refresh. The other half is reserved for refreshes. At a
 * 30 s interval miners thus get a job at least every minute for 80 minutes, which only one block in 3,000 exceeds.
 *
 * <p>A job for a new merge-mined block goes to all miners and counts as a refresh. If it is due too soon, it is
 * delayed until the next refresh at the latest.
 */
final class JobPacing {
    private final long refreshNs;

    JobPacing(FollowerConfig config) {
        this.refreshNs = config.refreshInterval().toNanos();
    }

    boolean isRefreshDue(long sinceLastJobNs, int jobs) {
        if (jobs >= JobTable.MAX_JOBS_PER_BLOCK) {
            return false;
        }
        return sinceLastJobNs >= refreshNs * (jobs < 192 ? 1 : jobs < 240 ? 2 : 60);
    }

    boolean isMergedJobDue(long sinceLastJobNs, int jobs) {
        if (jobs < 192) {
            return sinceLastJobNs >= TimeUnit.SECONDS.toNanos(jobs < 128 ? 1 : 5);
        }
        return jobs < 240 && sinceLastJobNs >= refreshNs;
    }

    boolean isDifficultyJobDue(long sinceLastJobNs, int jobs) {
        if (jobs < 64) {
            return sinceLastJobNs >= TimeUnit.SECONDS.toNanos(1);
        }
        return jobs < 128 && sinceLastJobNs >= TimeUnit.SECONDS.toNanos(5);
    }
}
