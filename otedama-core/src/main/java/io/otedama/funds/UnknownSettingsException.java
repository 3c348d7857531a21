package io.otedama.funds;

import io.otedama.error.PoolException;

/** Thrown when a stopped pool has a wallet, and the caller has not named the settings that lead to it. */
public final class UnknownSettingsException extends PoolException {
    private static final long serialVersionUID = 1L;

    UnknownSettingsException() {
        super("the pool's settings are unknown. Name them with --config, or start the pool first");
    }
}
