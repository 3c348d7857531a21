package io.otedama.stratum.v2.frame;

/** A frame or a message that breaks the protocol; of a message it names the field, and what was expected. */
public final class FrameException extends Exception {
    private static final long serialVersionUID = 1L;

    public FrameException(String message) {
        super(message);
    }
}
