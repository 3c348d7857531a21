package io.otedama.operator;

import io.otedama.error.PoolException;

/** Thrown when an owner's link has made all the changes that it may make in one day. */
public final class OwnerLimitException extends PoolException {
    private static final long serialVersionUID = 1L;

    private final long waitSeconds;

    OwnerLimitException(int limit, long waitSeconds) {
        super("This link has made " + limit + " changes today. Try again after midnight UTC, or ask the operator");
        this.waitSeconds = waitSeconds;
    }

    public long waitSeconds() {
        return waitSeconds;
    }
}
