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
    /** Called when the chain has a new tip to mine on. */
    default void onWork(int chain, MergedWork work) {}

    /** Called repeatedly while the daemon provides no work, until the next {@link #onWork}. Must not throw. */
    default void onLost(int chain, String reason) {}

    /** Returns the data needed to credit a solved block, which is saved with its proof until it is journaled. */
    BlockClaim claim(int chain, MergedWork work, long jobNumber, int workerId);

    /** Called once per block, before it is submitted. The result completes when journaling has succeeded or failed. */
    CompletableFuture<?> onFound(int chain, BlockClaim claim);

    /** Like {@link #onFound}, for a block from a previous run that may already be in the ledger. */
    CompletableFuture<?> onRecovered(int chain, BlockClaim claim);

    /**
     * Reports the daemon's response, or a failure of the pool's own proof check. Only the chain decides whether the
     * block counts.
     */
    void onSubmitted(int chain, MergedWork work, SubmitResult result);
}
