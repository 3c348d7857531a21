package io.otedama.p2p.link;

import io.otedama.p2p.wire.LinkMessage;

/**
 * Receives link events and messages. The calls for one link are made in order on its event loop and must not block.
 */
public interface LinkListener {
    /** Called when both sides have greeted and messages can be sent. */
    void onOpen(Link link);

    /** Called for each message other than greetings and keep-alives. */
    void onMessage(Link link, LinkMessage message);

    /** Called when a link has closed, but only if {@link #onOpen} was called. No further calls follow. */
    void onClosed(Link link);
}
