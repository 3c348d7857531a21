package io.otedama.pipeline;

import io.otedama.chain.Puzzle;
import io.otedama.chain.ShareTarget;
import io.otedama.job.Job;
import io.otedama.session.MinerSession;
import io.otedama.session.ReplyQueue;
import io.otedama.session.Worker;
import io.otedama.share.ShareVerdict;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A share of a coin that is not derived from Bitcoin (a coin family), waiting for its proof of work to be verified.
 *
 * @param ifValid the verdict if the claimed proof is correct; a stale share is verified only if it claims a block
 * @param claimsBlock whether the claimed proof meets the network target
 */
record PuzzleShare(
        Origin origin,
        Job job,
        ShareTarget target,
        Puzzle.Attempt attempt,
        ShareVerdict ifValid,
        boolean claimsBlock,
        long receivedNs) {
    /**
     * The sender of a share, and the destination of its verdict.
     *
     * @param proven whether the session's last verified share was correct; all shares of the session refer to the same
     *     flag
     */
    record Origin(MinerSession session, Worker worker, AtomicBoolean proven, ReplyQueue replies, long token) {}
}
