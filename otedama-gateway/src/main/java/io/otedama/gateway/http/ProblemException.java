package io.otedama.gateway.http;

/** Ends a request with an RFC 9457 problem response. Its message is sent to the client. */
public final class ProblemException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final ProblemType type;
    private final long retryAfterSeconds;

    /** @param detail the message for the client, which must not contain secrets */
    public ProblemException(ProblemType type, String detail) {
        this(type, detail, 0);
    }

    /** @param retryAfterSeconds when a retry may succeed; 0 if unknown */
    public ProblemException(ProblemType type, String detail, long retryAfterSeconds) {
        super(detail, null, false, false);
        this.type = type;
        this.retryAfterSeconds = retryAfterSeconds;
    }

    public ProblemType type() {
        return type;
    }

    public long retryAfterSeconds() {
        return retryAfterSeconds;
    }
}
