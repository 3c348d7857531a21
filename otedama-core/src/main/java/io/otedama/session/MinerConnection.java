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

    /** All verdicts of this batch for this connection have been delivered: flush once. */
    void onVerdictsDelivered();

    /** IP address of the peer, as text; empty when it is not known. */
    default String remoteAddress() {
        return "";
    }
}
