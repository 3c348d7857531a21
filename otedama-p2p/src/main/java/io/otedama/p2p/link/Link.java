package io.otedama.p2p.link;

import io.otedama.p2p.wire.LinkMessage;

/** An open, authenticated connection to a peer pool. Thread-safe. */
public interface Link {
    /** Returns the peer's key, as authenticated by the TLS handshake. */
    PeerKey peerKey();

    /** Sends a message without blocking. A peer that does not read its messages is disconnected. */
    void send(LinkMessage message);

    /**
     * Like {@link #send}, but compresses the message if that is worthwhile and the peer supports it. Compression takes
     * about 20 ms per megabyte on the calling thread, so do not use this for a latency-critical block.
     */
    default void sendPacked(LinkMessage message) {
        send(message);
    }

    /** Returns whether the peer supports {@link LinkMessage.Merged}, which must not be sent to older versions. */
    default boolean supportsMerged() {
        return false;
    }

    /**
     * Closes the link.
     *
     * @param reason the reason to log
     */
    void close(String reason);
}
