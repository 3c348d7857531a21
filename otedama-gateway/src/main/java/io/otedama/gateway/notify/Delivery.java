package io.otedama.gateway.notify;

import java.io.IOException;

/** The way to one target. One thread. */
interface Delivery {
    /** How long a server may take; the message is sent again later. */
    int TIMEOUT_MS = 20_000;

    /**
     * Returns when the target's server has taken the message.
     *
     * @throws IOException with the reason, fit for the log; a {@link NotTakenException} when the server has answered
     */
    void send(Digest digest) throws IOException, InterruptedException;
}
