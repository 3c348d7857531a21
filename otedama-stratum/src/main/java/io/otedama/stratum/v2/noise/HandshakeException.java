package io.otedama.stratum.v2.noise;

/** Thrown when a handshake fails; the connection must be closed. The message gives the step and the cause. */
public final class HandshakeException extends Exception {
    private static final long serialVersionUID = 1L;

    public HandshakeException(String message) {
        super(message);
    }
}
