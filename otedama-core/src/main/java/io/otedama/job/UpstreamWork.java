package io.otedama.job;

import io.otedama.annotation.Internal;
import io.otedama.chain.Difficulty;
import io.otedama.chain.ShareTarget;
import org.jspecify.annotations.Nullable;

/**
 * The link from a {@link Job} to the upstream pool that supplied it. Thread-safe. Only {@link #forward} allocates.
 */
@Internal
public interface UpstreamWork {

    /** Returns the upstream's configured name. */
    String source();

    /** Returns the account whose earnings pay for this work, or an empty string if earnings are not shared. */
    String earningsAccount();

    /** Returns the number by which share records name that account; 0 if there is none. */
    int earningsSlot();

    /** Returns whether the upstream still accepts shares of this job. */
    boolean isLive();

    /** Returns the latest header time that the upstream can be expected to accept, in epoch seconds. */
    long maxTime(long nowSeconds);

    /** Returns the greatest power of two that does not exceed the upstream's share difficulty. */
    Difficulty difficultyCap();

    /** Returns the target that a share of this job must meet to count at the upstream; null if it is unknown. */
    default @Nullable ShareTarget shareTarget() {
        return null;
    }

    /** Returns the credit for a share at the miner's target, which is never more than the upstream pays for. */
    ShareTarget credit(ShareTarget minerTarget);

    /**
     * Reports a valid share that is not a duplicate. Called on the pipeline thread.
     *
     * @param proofHigh the upper 64 bits of its proof-of-work hash
     * @param proofLow the 64 bits below them
     * @return whether the upstream would accept it
     */
    boolean onShare(String worker, ShareTarget minerTarget, long proofHigh, long proofLow);

    /**
     * Sends a share for which {@link #onShare} returned true.
     *
     * @param extranonce the miner's extranonce1 and extranonce2
     */
    void forward(byte[] extranonce, int version, int time, int nonce, long proofHigh, long proofLow);
}
