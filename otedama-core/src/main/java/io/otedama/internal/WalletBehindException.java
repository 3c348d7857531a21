package io.otedama.internal;

import io.otedama.error.WalletException;

/** Thrown if a wallet's daemon responds, but cannot answer until it has finished syncing or reindexing. */
public final class WalletBehindException extends WalletException {
    private static final long serialVersionUID = 1L;

    public WalletBehindException(Reason reason, String message) {
        super(reason, message);
    }

    public WalletBehindException(Reason reason, String message, Throwable cause) {
        super(reason, message, cause);
    }
}
