package io.otedama.payout;

import io.otedama.annotation.Internal;

/**
 * A payout window that must know of the work that a restore has lost. It subscribes through its {@link ShareTail}, so a plug-in
 * that wraps a window has nothing to pass on.
 */
@Internal
public interface LostWorkListener {
    /** Reports how many blocks' worth of shares the journal lacks after a sequence. It replaces an earlier report for that sequence. */
    void onLostWork(long afterSequence, int blocks);

    /** A {@link ShareTail} whose journal can lack shares. */
    @Internal
    interface Source {
        void reportLostWorkTo(LostWorkListener listener);
    }
}
