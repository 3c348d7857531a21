package io.otedama.operator;

import io.otedama.error.PoolException;

/** Thrown when an action must be compared with the wallet, and that is not possible now. */
public final class WalletUnreadException extends PoolException {
    private static final long serialVersionUID = 1L;

    WalletUnreadException(PoolException cause) {
        super(
                "nothing was booked, because the amount cannot be compared with the wallet: " + cause.getMessage(),
                cause);
    }
}
