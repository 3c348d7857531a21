package io.otedama.internal;

import io.otedama.error.NodeException;

/**
 * Verifies a merge-mined daemon's AuxPoW chain id. Some chains share a genesis block, so only that id tells them apart.
 */
public final class ChainIds {
    private ChainIds() {}

    /**
     * Checks the id that a daemon reports.
     *
     * @throws NodeException if it is not the chain's id
     */
    public static void require(String daemon, int reportedId, String chain, int expectedId) {
        if (reportedId != expectedId) {
            String problem = daemon + " mines a chain with id " + reportedId + ", not " + expectedId;
            throw new NodeException(problem, "it is not a daemon of " + chain, "Configure a daemon of " + chain, null);
        }
    }
}
