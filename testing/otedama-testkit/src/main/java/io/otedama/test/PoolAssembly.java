package io.otedama.test;

import io.otedama.PoolLauncher;
import io.otedama.event.PoolListener;

/** The builder behind a {@link TestPool}, connected to its node: either the bare engine's or a complete pool's. */
interface PoolAssembly extends AutoCloseable {
    /** Selects a payout scheme, written as in {@code pool.yaml}. */
    void payout(String terms);

    /** Mines into the node's wallet, and pays miners from it. */
    void payFrom(TestPayments wallet);

    /** Starts the pool with this listener as its last. The caller closes the pool. */
    PoolLauncher.Instance start(PoolListener listener);

    /** Releases what the pool used, after it has been closed. */
    @Override
    void close();
}
