package io.otedama.node;

import io.otedama.chain.Hash256;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of the template feed for health reporting. Times are {@code PoolClock.nanoTime()}.
 *
 * @param active the daemon that provides templates, null if none does
 * @param tip the block that the current template builds on, which determines the pool's branch; {@link Hash256#ZERO}
 *     before the first template
 * @param height of the block being mined, 0 before the first template
 * @param fetchedNs when a daemon last returned a template
 * @param problem the current problem, empty if there is none
 */
record FeedState(@Nullable CoinDaemon active, Hash256 tip, int height, long fetchedNs, String problem) {
    static final FeedState NONE = new FeedState(null, Hash256.ZERO, 0, 0, "");

    /** Returns a copy with the same tip and height. */
    FeedState with(@Nullable CoinDaemon newActive, long newFetchedNs, String newProblem) {
        return new FeedState(newActive, tip, height, newFetchedNs, newProblem);
    }
}
