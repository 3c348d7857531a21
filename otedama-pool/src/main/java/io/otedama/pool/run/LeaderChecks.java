package io.otedama.pool.run;

import io.otedama.chain.Network;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Checks what a pool would need on this cluster node. Each method blocks up to the RPC timeouts, and throws a {@link
 * io.otedama.error.PoolException} that lists the problems. Thread-safe.
 */
public interface LeaderChecks {
    /**
     * The best daemon that supplies block templates.
     *
     * @param chain null if the settings name neither a daemon nor a chain
     * @param height the height of its tip; 0 for a pool without daemons
     */
    record Daemon(@Nullable Network chain, int height) {}

    /**
     * Requires a daemon that supplies block templates.
     *
     * @param clusterHeight the height of the last tip that the cluster has mined on; 0 accepts a daemon at any height
     */
    Daemon requireDaemon(int clusterHeight);

    /**
     * Requires the wallets.
     *
     * @param isThorough whether to try their passphrases too, and the daemons of merged coins
     */
    void requireWallets(@Nullable Network chain, boolean isThorough);

    /** Requires the files and plug-ins, and a ledger that suits the settings. It replays the journal. */
    void requireStart();

    /** Requires the keys and other files that a leader reads. */
    void requireFiles();

    /** Requires those of a leader's ports that are selected to be free. No pool may be starting in this process. */
    void requirePorts(IntPredicate selected);

    /** Requires what can have failed since this node has started. */
    default void requireServices(int clusterHeight) {
        requireWallets(requireDaemon(clusterHeight).chain(), true);
        requireFiles();
        requirePorts(port -> true);
    }
}
