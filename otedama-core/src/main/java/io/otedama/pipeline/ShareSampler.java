package io.otedama.pipeline;

import io.otedama.annotation.Internal;
import io.otedama.session.MinerSession;
import io.otedama.session.Worker;
import io.otedama.share.ShareCandidate;
import org.jspecify.annotations.Nullable;

/**
 * Shows valid shares to a receiver right after their validation, which is the only time at which their header and
 * coinbase are at hand. While it is not armed, a share costs one volatile read. Thread-safe.
 */
@Internal
public final class ShareSampler {

    private volatile @Nullable Receiver armed;

    /** Receives shares on event loops and validator threads, so it is thread-safe and does not block. */
    @Internal
    public interface Receiver {

        /** @param share reused after the call */
        void offer(MinerSession session, Worker worker, ShareCandidate share);
    }

    ShareSampler() {}

    public void arm(Receiver receiver) {
        armed = receiver;
    }

    public void disarm() {
        armed = null;
    }

    void onValid(@Nullable MinerSession session, @Nullable Worker worker, ShareCandidate share) {
        Receiver receiver = armed;
        if (receiver != null && session != null && worker != null) {
            receiver.offer(session, worker, share);
        }
    }
}
