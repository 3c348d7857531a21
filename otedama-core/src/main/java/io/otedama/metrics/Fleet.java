package io.otedama.metrics;

import io.otedama.annotation.Internal;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** The workers of a running pool that need attention. Thread-safe. */
@Internal
public interface Fleet {
    /** Stands for every account in {@link #dismissAccount}. */
    String ALL_ACCOUNTS = "*";

    /** Returns the result of the latest scan. Does not block. */
    Scan latest();

    /**
     * Dismisses a missing worker until its next share, or accepts an underperforming worker's hashrate as its usual one.
     *
     * @return 1, or 0 if no worker of that name needs attention
     * @throws io.otedama.error.PoolException if the journal cannot store it
     */
    int dismissWorker(String worker);

    /** Dismisses an account's stopped and offline workers, and returns their number. */
    int dismissAccount(String account);

    /** Returns the names that keep being rejected, those first that are most likely the pool's own miners. */
    List<RejectedLogin> rejectedLogins();

    /** Hides a rejected name, or all for {@link #ALL_ACCOUNTS}, until the pool restarts. Returns the number of entries. */
    int dismissRejected(String name);

    /**
     * @param previousRunMillis the last share of any worker before this run, which dates the end of the previous one; 0 if unknown
     * @param mining the number of workers that show no problem
     * @param findings the others, unless they are dismissed; also those that are only just overdue
     * @param dismissed the workers that have left the findings without having recovered
     * @param isWatched whether a worker is still being judged, so that its absence from the findings means something
     */
    @Internal
    record Scan(
            long epochMillis,
            long previousRunMillis,
            int mining,
            List<Finding> findings,
            Set<String> dismissed,
            Predicate<String> isWatched) {
        public Scan(long epochMillis, long previousRunMillis, int mining, List<Finding> findings) {
            this(epochMillis, previousRunMillis, mining, findings, Set.of(), worker -> true);
        }
    }

    /**
     * @param lastShareMillis 0 if it has never had a share accepted
     * @param silenceMs for how long it has been missing, without an outage of the pool or bad luck to explain it
     */
    @Internal
    record Finding(
            String worker,
            String account,
            boolean connected,
            WorkerCondition condition,
            long lastShareMillis,
            long silenceMs) {}
}
