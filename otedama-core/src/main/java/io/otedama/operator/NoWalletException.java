package io.otedama.operator;

import io.otedama.chain.Network;
import io.otedama.error.PoolException;

/** Thrown when an action needs the wallet of a coin that has none. */
public final class NoWalletException extends PoolException {
    private static final long serialVersionUID = 1L;

    NoWalletException(Network chain) {
        super("the pool has no " + chain.rules().ticker()
                + " wallet, and nothing was written. Set 'wallet', or stop the pool and use --wallet");
    }
}
