package io.otedama.pool.run;

import io.otedama.chain.Network;
import org.jspecify.annotations.Nullable;

/**
 * Checks what a pool would need on this cluster node. Each method blocks up to the RPC timeouts, and throws a {@link
 * io.otedama.error.PoolException} that lists the problems. Thread-safe.
 */
public interface LeaderChecks {
    /** Requires a daemon that supplies block templates. Returns its chain; null if the settings name neither. */
    @Nullable
    Network requireDaemon();

    /**
     * Requires the wallets.
     *
     * @param isThorough whether to try their passphrases too, and the daemons of merged coins
     */
    void requireWallets(@Nullable Network chain, boolean isThorough);

    /** Requires the files, ports and plug-ins, and a ledger that suits the settings. It replays the journal. */
    void requireStart();

    /** Requires what can have failed elsewhere since this node has started. */
    default void requireServices() {
        requireWallets(requireDaemon(), true);
    }
}
