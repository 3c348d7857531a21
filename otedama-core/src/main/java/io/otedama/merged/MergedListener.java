package io.otedama.merged;

import io.otedama.annotation.Internal;
import io.otedama.block.BlockClaim;
import io.otedama.spi.MergedWork;
import io.otedama.spi.SubmitResult;
import java.util.concurrent.CompletableFuture;

/**
 * Receives the work and block events of merge-mined chains, each identified by its index in the configured list. It is
 * called on those chains' threads.
 */
@Internal
public interface MergedListener {
    /** The chain builds on another block now. */
    default void onWork(int chain, MergedWork work) {}

    /** The daemon gives no work, which {@link #onWork} ends. Repeated meanwhile; must not throw. */
    default void onLost(int chain, String why) {}

    /** What the books have to know of a block that a share has solved; kept beside its proof until they do. */
    BlockClaim claim(int chain, MergedWork work, long jobNumber, int workerId);

    /** Called once for each block, before it goes to the daemon. The answer completes when the books have it, or cannot. */
    CompletableFuture<?> onFound(int chain, BlockClaim found);

    /** As {@link #onFound}, for a block of an earlier start, whose books may have it or not. */
    CompletableFuture<?> onRecovered(int chain, BlockClaim found);

    /** What the daemon said, or our own check of the proof before. The chain alone tells whether the block counts. */
    void onSubmitted(int chain, MergedWork work, SubmitResult result);
}
