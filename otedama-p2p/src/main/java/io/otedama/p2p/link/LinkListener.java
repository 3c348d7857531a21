package io.otedama.p2p.link;

import io.otedama.p2p.wire.LinkMessage;

/** Hears of links; the calls of one link come one after the other, on its event loop, and do not block. */
public interface LinkListener {
    /** Greeted: messages may be sent. */
    void onOpen(Link link);

    /** Neither greeting nor sign of life. */
    void onMessage(Link link, LinkMessage message);

    /** Nothing more will come; only after {@link #onOpen}. */
    void onClosed(Link link);
}
