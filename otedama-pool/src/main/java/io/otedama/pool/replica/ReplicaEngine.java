package io.otedama.pool.replica;

import io.otedama.error.ConfigurationException;
import io.otedama.internal.OptionalLibrary;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Checks that Apache Ratis, the Raft library, is on the class path. Its jars lie next to the runnable jar because only
 * clusters need them.
 */
public final class ReplicaEngine {
    /**
     * Parts of Ratis log through {@code java.util.logging} instead of our log. The reference is held because Java
     * discards the level of an unreferenced logger.
     */
    private static final Logger LOG = Logger.getLogger("org.apache.ratis");

    private ReplicaEngine() {}

    /**
     * Checks that the Ratis jars are present.
     *
     * @throws ConfigurationException if they are missing
     */
    public static void require() {
        OptionalLibrary.RAFT.require(ReplicaEngine.class, "replica");
        LOG.setLevel(Level.WARNING);
    }
}
