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
    /** Returns the memory that the peer's messages hold without a lease of their own. Allocates nothing. */
    default int heldBytes() {
        return 0;
    }

    /**
     * Handles one core protocol message.
     *
     * @param message valid only during the call
     * @return false if this dialog does not handle the message type
     * @throws FrameException if the message is malformed
     */
    boolean onMessage(MessageReader message) throws FrameException;

    /**
     * Returns whether a message may be handled while earlier ones wait for a login check.
     *
     * @param message may be read from
     */
    default boolean mayOvertake(MessageReader message) throws FrameException {
        return false;
    }

    /** Lets shares name their workers from now on. Returns false if this subprotocol has no shares. */
    default boolean enableWorkerNames() {
        return false;
    }

    /** Returns whether the next message may be read. */
    default boolean isReady() {
        return true;
    }

    /** Called once a second. */
    default void tick(long nowNs) {}

    /**
     * Called when the pool has a new job.
     *
     * @return true if something was written
     */
    default boolean onNewJob() {
        return false;
    }

    /**
     * Closes the channels whose firmware cannot handle the job's coinbase, and notifies the client. Called before the
     * job is sent.
     *
     * @return true if any channel was closed
     */
    default boolean closeIncompatibleChannels(LoopJob job) {
        return false;
    }

    /** Closes all channels of a banned worker and notifies the client. */
    default void expel(GuardedWorker culprit) {}

    /** Closes the channels of a worker, so that a proxy makes that miner reconnect and keeps the others. */
    default void closeChannelsOf(GuardedWorker culprit) {}

    /** Closes all channels. Called after the connection has closed. */
    default void closeAll() {}

    /** Returns whether the peer is exempt from the idle timeout, because it holds a channel or a token. */
    boolean mayBeIdle();
}
