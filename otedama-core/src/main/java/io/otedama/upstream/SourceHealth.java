package io.otedama.upstream;

import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a source is healthy again after a failure. An idle connection proves little, so failback waits a minute
 * after the fault has cleared, and twice as long after each relapse. An outage of an idle source causes no wait: many
 * pools drop connections that submit nothing. Not thread-safe.
 */
final class SourceHealth {

    static final long FIRST_FAILBACK_DELAY_NS = TimeUnit.SECONDS.toNanos(60);

    /**
     * The maximum failback delay. The delay is reset once a source has not failed for this long since its last
     * failback.
     */
    static final long MAX_FAILBACK_DELAY_NS = TimeUnit.MINUTES.toNanos(30);

    private @Nullable Fault fault;
    private long faultSinceNs;

    /** The last failure, until its failback delay has passed. */
    private @Nullable Fault failure;

    private boolean failureCleared;
    private long failbackDelayNs;
    private long failbackAtNs;

    /**
     * Records the source's present condition. A momentary failure is reported once, followed by null.
     *
     * @param inUse whether the miners are mining on this source
     */
    void update(long nowNs, @Nullable Fault current, boolean inUse) {
        if (current != null && fault == null) {
            faultSinceNs = nowNs;
        }
        fault = current;
        boolean failing = failure != null && !failureCleared;
        if (current != null && (inUse || !current.isOutage())) {
            // Before failback, a further failure (such as from shares still in flight) only restarts the delay.
            if (failure == null) {
                boolean relapse = failbackDelayNs > 0 && nowNs - failbackAtNs < MAX_FAILBACK_DELAY_NS;
                failbackDelayNs =
                        relapse ? Math.min(2 * failbackDelayNs, MAX_FAILBACK_DELAY_NS) : FIRST_FAILBACK_DELAY_NS;
            }
            failure = current;
            failureCleared = false;
        } else if (current == null && failing) {
            failureCleared = true;
            failbackAtNs = nowNs + failbackDelayNs;
        } else if (failureCleared && nowNs - failbackAtNs >= 0) {
            failure = null;
        }
    }

    boolean isHealthy() {
        return fault == null && failure == null;
    }

    /** Returns the current fault, or null if there is none. */
    @Nullable
    Fault fault() {
        return fault;
    }

    /** Returns the present fault, or else the failure that it is recovering from; null if it is healthy. */
    @Nullable
    Fault problem() {
        return fault == null ? failure : fault;
    }

    /**
     * Returns whether the operator should be warned: after a failure, or after an idle outage that has lasted for the
     * grace period.
     */
    boolean needsAttention(long nowNs, long graceNs) {
        return failure != null || (fault != null && nowNs - faultSinceNs >= graceNs);
    }
}
