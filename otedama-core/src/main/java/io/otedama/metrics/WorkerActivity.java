package io.otedama.metrics;

import io.otedama.annotation.Internal;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A summary of a worker's logins and rejected shares since the pool started. Used to show a miner why a device is not
 * earning. Immutable.
 *
 * @param userAgent the user agent of its latest login; empty if it sent none or has not logged in since the pool
 *     started
 * @param firstLoginMillis its first known login, including earlier runs, in epoch milliseconds; 0 if none is known
 * @param rejectedInARow shares rejected since its last accepted share
 * @param lastRejection why its latest rejected share was rejected; null if there was none
 * @param creditedHashes the work of all its credited shares in expected hashes, including earlier runs; approximate,
 *     for display only
 * @param difficultyNotice a sentence on the limit that overrode its latest requested difficulty; empty if none did
 * @param condition whether it is offline or underperforming
 */
public record WorkerActivity(
        String userAgent,
        long firstLoginMillis,
        long rejectedInARow,
        @Nullable RejectReason lastRejection,
        double creditedHashes,
        String difficultyNotice,
        WorkerCondition condition) {
    /** A worker that has not logged in since the pool started. */
    public static final WorkerActivity NONE = new WorkerActivity("", 0, 0, null, 0);

    /** Longer user agents are truncated. */
    public static final int MAX_USER_AGENT_CHARS = 80;

    /** Fills in what a report from an older pool lacks. */
    public WorkerActivity {
        difficultyNotice = Objects.requireNonNullElse(difficultyNotice, "");
        condition = Objects.requireNonNullElse(condition, WorkerCondition.UNKNOWN);
    }

    /** Creates the activity of a worker that has not been judged. */
    public WorkerActivity(
            String userAgent,
            long firstLoginMillis,
            long rejectedInARow,
            @Nullable RejectReason lastRejection,
            double creditedHashes,
            String difficultyNotice) {
        this(
                userAgent,
                firstLoginMillis,
                rejectedInARow,
                lastRejection,
                creditedHashes,
                difficultyNotice,
                WorkerCondition.UNKNOWN);
    }

    /** Creates the activity of a worker whose requested difficulty, if any, was granted. */
    public WorkerActivity(
            String userAgent,
            long firstLoginMillis,
            long rejectedInARow,
            @Nullable RejectReason lastRejection,
            double creditedHashes) {
        this(userAgent, firstLoginMillis, rejectedInARow, lastRejection, creditedHashes, "");
    }

    /** Returns whether the pool could not take its latest share. Every rejection that a logged-in miner can cause has another reason. */
    @Internal
    public boolean rejectedByPool() {
        return rejectedInARow > 0 && lastRejection == RejectReason.OTHER;
    }
}
