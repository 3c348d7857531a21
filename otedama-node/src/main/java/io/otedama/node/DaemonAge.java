package io.otedama.node;

import io.otedama.chain.DaemonVersion;
import io.otedama.chain.Network;
import io.otedama.node.rpc.CoinRpc;

/**
 * Whether a daemon knows all rules of its chain: an older one can follow a branch that others refuse, and give work on it.
 *
 * @deprecated public for the pool's own modules alone; the health of a node names a daemon that is too old
 */
@Deprecated(forRemoval = true)
public final class DaemonAge {
    private DaemonAge() {}

    /**
     * What is wrong with the version of a daemon, as the rest of a sentence about it; empty when nothing is, when it does not tell, and on
     * test networks.
     *
     * @throws io.otedama.error.NodeException when it does not answer
     */
    public static String problem(CoinRpc rpc, Network network) {
        DaemonVersion oldest = network.rules().oldestDaemon();
        if (oldest == null || network.test()) {
            return "";
        }
        return rpc.version()
                .filter(version -> version.isOlderThan(oldest))
                .map(version -> "is too old for " + network.name() + ": " + version + " lacks rules of the chain that "
                        + oldest + " has, and may work on a branch that others refuse")
                .orElse("");
    }
}
