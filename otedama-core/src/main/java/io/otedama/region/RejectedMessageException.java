package io.otedama.region;

/** A message that is skipped. Its text is safe to log. */
final class RejectedMessageException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    RejectedMessageException(String reason) {
        super(reason);
    }
}
