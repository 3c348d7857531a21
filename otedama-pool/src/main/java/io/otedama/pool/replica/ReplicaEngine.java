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
    private static final String SERVER = "org.apache.ratis.server.RaftServer";

    /** Some of it does not write to our log; kept here, since Java forgets the level of a logger that nobody holds. */
    private static final Logger LOG = Logger.getLogger("org.apache.ratis");

    private ReplicaEngine() {}

    /**
     * @throws ConfigurationException when they are missing
     */
    public static void require() {
        if (!Libraries.has(ReplicaEngine.class, SERVER)) {
            throw new ConfigurationException(
                    "replica",
                    "needs the folder otedama-replica beside otedama-pool.jar",
                    "Copy that folder from the distribution that the jar came from");
        }
        LOG.setLevel(Level.WARNING);
    }
}
