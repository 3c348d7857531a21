package io.otedama.stratum.v2.frame;

/**
 * Thrown for a frame or message that violates the protocol. For a message, it names the field and what was expected.
 */
public final class FrameException extends Exception {
    private static final long serialVersionUID = 1L;

    public FrameException(String message) {
        super(message);
    }
}
