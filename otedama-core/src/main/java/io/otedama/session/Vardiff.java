package io.otedama.session;

import io.otedama.chain.Difficulty;
import org.jspecify.annotations.Nullable;

/**
 * The vardiff state of one session. All calls come from the session's event loop, with timestamps from one monotonic
 * clock; time that runs backwards counts as zero. Must not allocate while the difficulty is unchanged.
 */
public interface Vardiff {
    /**
     * Reports a valid share at the current difficulty, including one that the pool had no capacity to verify or record.
     * Shares of older difficulties are not reported.
     */
    void onShare(long nowNs);

    /**
     * Proposes a new difficulty. Called after every reported share, and at least every few seconds.
     *
     * @param current the current difficulty
     * @return the new difficulty before bounds are applied, or null to keep the current one
     */
    @Nullable
    Difficulty propose(Difficulty current, long nowNs);

    /** Restarts the statistics, because the difficulty has changed or a backlog in the pool has distorted them. */
    void onChanged(long nowNs);
}
