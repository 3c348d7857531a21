package io.otedama.pool.replica;

import io.otedama.error.ConfigurationException;
import io.otedama.internal.Libraries;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Checks that Apache Ratis, the Raft library, is on the class path. Its jars lie next to the runnable jar because only
 * clusters need them.
 */
public final class ReplicaEngine {
    private static final String RAFT_SERVER_CLASS = "org.apache.ratis.server.RaftServer";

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
        if (!Libraries.hasClass(ReplicaEngine.class, RAFT_SERVER_CLASS)) {
            throw new ConfigurationException(
                    "replica",
                    "needs the folder otedama-replica beside otedama-pool.jar",
                    "Copy that folder from the distribution that the jar came from");
        }
        LOG.setLevel(Level.WARNING);
    }
}
