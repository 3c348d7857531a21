package io.otedama.operator;

import io.otedama.error.PoolException;

/** Thrown when the ledger's current state does not permit the value of one of an action's arguments. */
public final class FieldConflictException extends PoolException {
    private static final long serialVersionUID = 1L;

    private final String field;

    FieldConflictException(String field, String message) {
        super(message);
        this.field = field;
    }

    /** Returns the argument to correct, by its name in the HTTP API. */
    public String field() {
        return field;
    }
}
