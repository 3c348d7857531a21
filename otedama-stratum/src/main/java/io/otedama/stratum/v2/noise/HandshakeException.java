package io.otedama.stratum.v2.noise;

/** A handshake that failed; the connection must be closed. The message says in which step and why. */
public final class HandshakeException extends Exception {
    private static final long serialVersionUID = 1L;

    public HandshakeException(String message) {
        super(message);
    }
}
