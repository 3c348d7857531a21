package io.otedama.stratum.v2;

import io.otedama.security.GuardedWorker;
import io.otedama.stratum.loop.LoopJob;
import io.otedama.stratum.v2.frame.FrameException;
import io.otedama.stratum.v2.message.MessageReader;

/**
 * Handles the messages of a Stratum V2 connection for one subprotocol: setup, mining or job declaration. Confined to
 * the event loop.
 */
interface Dialog {
    /**
     * One core message.
     *
     * @param message valid during the call only
     * @return false when this dialog knows no such message
     * @throws FrameException when its content makes no sense
     */
    boolean onMessage(MessageReader message) throws FrameException;

    /** True while the next message may be read. */
    default boolean isReady() {
        return true;
    }

    /** Each second. */
    default void tick(long nowNs) {}

    /**
     * The pool has a new job.
     *
     * @return true when something was written
     */
    default boolean onNewJob() {
        return false;
    }

    /**
     * Before the pool's new job is sent: ends the channels whose firmware cannot take its coinbase, and says so.
     *
     * @return true when there were any
     */
    default boolean dismissFrom(LoopJob job) {
        return false;
    }

    /** Ends all channels of a banned worker, and says so. */
    default void expel(GuardedWorker culprit) {}

    /** Closes the channels of a worker, so that a proxy makes that miner reconnect and keeps the others. */
    default void closeChannelsOf(GuardedWorker culprit) {}

    /** The connection is gone: ends its channels. */
    default void closeAll() {}

    /** True for a peer that need say nothing more: what it holds here shows that it is wanted. */
    boolean mayBeSilent();
}
