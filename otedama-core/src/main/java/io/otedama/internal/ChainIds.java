package io.otedama.internal;

import io.otedama.error.NodeException;

/** Some merged chains share block 0: only the id in a daemon's work tells which of them it is on. */
public final class ChainIds {
    private ChainIds() {}

    /**
     * @throws NodeException when the id that the daemon has told is not that of the chain
     */
    public static void require(String daemon, int told, String chain, int id) {
        if (told != id) {
            String problem = daemon + " mines a chain with id " + told + ", not " + id;
            throw new NodeException(problem, "it is no daemon of " + chain, "Name a daemon of " + chain, null);
        }
    }
}
