package io.otedama.session;

import io.otedama.share.ShareVerdict;

/**
 * The callbacks through which the engine responds to one miner. Implemented by front ends, and called only on the
 * connection's event loop.
 */
public interface MinerConnection {
    /**
     * Delivers the verdict of a share that was {@link ShareVerdict#PENDING}. Must not flush the socket.
     *
     * @param token the value that the submission carried, normally the request id
     */
    void onVerdict(long token, ShareVerdict verdict);

    /** Signals that all verdicts of this batch have been delivered to this connection, which should now flush once. */
    void onVerdictsDelivered();

    /**
     * Closes the connection because a login on it is no longer valid, as when its account was closed. Called from {@link
     * MinerSession#onTick}. By default the miner stays connected.
     *
     * @param reason a message for the miner
     */
    default void onLoginRevoked(String reason) {}

    /** Returns the miner's IP address as text, or an empty string if it is unknown. */
    default String remoteAddress() {
        return "";
    }
}
