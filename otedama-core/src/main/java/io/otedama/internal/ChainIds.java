package io.otedama.internal;

import io.otedama.error.NodeException;

/**
 * Verifies a merge-mined daemon's AuxPoW chain id. Some chains share a genesis block, so only that id tells them apart.
 */
public final class ChainIds {
    private ChainIds() {}

    /**
     * @throws NodeException when the id that the daemon has told is not that of the chain
     */
    public static void require(String daemon, int told, String chain, int id) {
        if (told != id) {
            String problem = daemon + " mines a chain with id " + told + ", not " + id;
            throw new NodeException(problem, "it is not a daemon of " + chain, "Configure a daemon of " + chain, null);
        }
    }
}
