package io.otedama.gateway.notify;

import java.io.IOException;
import java.time.Duration;

/** Sends messages to one {@link NotifyTarget}. Not thread-safe. */
interface Delivery {
    /** How long a server may take; the message is sent again later. */
    int TIMEOUT_MS = 20_000;

    /**
     * Returns when the target's server has taken the message.
     *
     * @throws IOException with the reason, fit for the log; a {@link NotTakenException} when the server has answered
     */
    void send(Digest digest) throws IOException, InterruptedException;

    /** The target's server responded, but did not accept the message. */
    final class NotTakenException extends IOException {
        private static final long serialVersionUID = 1L;

        private final Scope scope;
        private final Duration pause;

        /**
         * Which notifications are affected when the recipient's server rejects a delivery.
         */
        enum Scope {
            /** The server takes nothing for now. */
            EVERYTHING,
            /** It may take other messages, and this one once somebody has mended something. */
            THIS_MESSAGE,
            /** It may take other messages, and never this one. */
            THIS_MESSAGE_FOR_GOOD
        }

        /**
         * @param pause for so long the server wants to hear nothing; 0: it does not say
         */
        NotTakenException(String reason, Scope scope, Duration pause) {
            super(reason);
            this.scope = scope;
            this.pause = pause;
        }

        Scope scope() {
            return scope;
        }

        Duration pause() {
            return pause;
        }
    }
}
