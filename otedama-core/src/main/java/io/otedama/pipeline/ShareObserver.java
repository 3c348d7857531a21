package io.otedama.pipeline;

import io.otedama.annotation.Internal;
import io.otedama.chain.ShareTarget;
import io.otedama.session.MinerSession;
import io.otedama.session.Worker;
import io.otedama.share.ShareCandidate;
import io.otedama.share.ShareVerdict;

/**
 * Receives the shares that miners send, with their verdicts. Called on event loops and on a pipeline thread, so an
 * implementation is thread-safe, does not block and does not allocate per share.
 */
@Internal
public interface ShareObserver {
    /** Ignores every share. */
    ShareObserver NONE = new ShareObserver() {};

    /**
     * Reports a share whose proof of work was computed.
     *
     * @param share reused after the call
     * @param hash the proof of work as a fraction of 2^256
     */
    default void onHashed(
            MinerSession session, Worker worker, ShareCandidate share, double hash, ShareVerdict verdict) {}

    /** Reports a share of a coin family that was rejected unverified, although its sender's last share was valid. */
    default void onUnverified(Worker worker, ShareTarget target, ShareVerdict verdict) {}
}
