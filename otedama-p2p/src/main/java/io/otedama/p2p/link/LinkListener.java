package io.otedama.p2p.link;

import io.otedama.p2p.wire.LinkMessage;

/**
 * Receives link events and messages. The calls for one link are made in order on its event loop and must not block.
 */
public interface LinkListener {
    /** Greeted: messages may be sent. */
    void onOpen(Link link);

    /** Neither greeting nor sign of life. */
    void onMessage(Link link, LinkMessage message);

    /** Nothing more will come; only after {@link #onOpen}. */
    void onClosed(Link link);
}
