package io.otedama.operator;

import io.otedama.error.PoolException;

/** Thrown when a sign-up service tries to lift a hold that the operator has placed. */
public final class OperatorHoldException extends PoolException {
    private static final long serialVersionUID = 1L;

    OperatorHoldException(String account) {
        super("The hold on '" + account + "' is the operator's, so lifting it needs admin:write. Nothing was changed");
    }
}
