package io.otedama.gateway.http;

import java.util.Locale;

/** The types of problem responses, each with its HTTP status and title. */
public enum ProblemType {
    BAD_REQUEST(400, "Invalid request"),
    UNAUTHORIZED(401, "Authentication required"),
    FORBIDDEN(403, "Insufficient scope"),
    CROSS_ORIGIN(403, "Cross-origin request rejected"),
    NOT_FOUND(404, "Not found"),
    NO_STORE(404, "No query store"),
    NO_WALLET(404, "No payout wallet"),
    METHOD_NOT_ALLOWED(405, "Method not allowed"),
    CONFLICT(409, "Not possible in the current state"),
    STALE_VERSION(409, "The account has changed"),
    NAME_IN_LEDGER(409, "The name is already in the ledger"),
    POSITION_DIVERGED(409, "The ledger has another history"),
    POSITION_PRUNED(410, "The position is no longer available"),
    BODY_TOO_LARGE(413, "The body is too large"),
    NOT_JSON(415, "The body must be JSON"),
    TOO_MANY_REQUESTS(429, "Too many requests"),
    INTERNAL(500, "Internal server error"),
    UNAVAILABLE(503, "Temporarily unavailable");

    private final int status;
    private final String title;

    ProblemType(int status, String title) {
        this.status = status;
        this.title = title;
    }

    public int status() {
        return status;
    }

    public String title() {
        return title;
    }

    /** Returns the machine-readable identifier of this type. */
    public String urn() {
        return "urn:otedama:problem:" + name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
