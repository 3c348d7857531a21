package io.otedama.p2p.link;

import io.otedama.p2p.wire.LinkMessage;

/** An open, authenticated connection to a peer pool. Thread-safe. */
public interface Link {
    /** Whose link it is, proved by the handshake. */
    PeerKey member();

    /** Never waits. A member that does not read what it is sent is dropped. */
    void send(LinkMessage message);

    /**
     * As {@link #send}, but in fewer bytes when that pays and the member can read it. Takes time on this thread, some 20 ms for a
     * megabyte: not for a block that others wait for.
     */
    default void sendPacked(LinkMessage message) {
        send(message);
    }

    /** Whether the member reads {@link LinkMessage.Merged}: older ones must not be sent any. */
    default boolean readsMerged() {
        return false;
    }

    /**
     * @param reason for the log
     */
    void close(String reason);
}
