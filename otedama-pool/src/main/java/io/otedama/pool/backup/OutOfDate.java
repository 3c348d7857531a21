package io.otedama.pool.backup;

import io.otedama.operation.Operation;
import io.otedama.pool.settings.DataDirectory;
import java.nio.file.Files;
import java.nio.file.Path;

/** The advice for a data directory whose backup has continued without it. */
public final class OutOfDate {
    private OutOfDate() {}

    /** After a takeover, a restore or another target would start a second copy beside the new leader. */
    public static String remedy(Path data) {
        if (isClusterNode(data)) {
            return "If another node has taken over, move this directory away, and run "
                    + Operation.REPLICA_JOIN.command()
                    + " with that node's key. Only if the pool runs nowhere else, move any files out of the data directory and run "
                    + Operation.RESTORE.command();
        }
        return "If the pool has moved to another host, leave this copy stopped. Otherwise move any files out of the data directory, run "
                + Operation.RESTORE.command()
                + ", and start the pool. If this is another pool, give it a backup.to of its own";
    }

    /** The other writer may also be the next leader of this node's own cluster. */
    static String remedyWhileRunning(Path data) {
        return isClusterNode(data)
                ? "After a failover, this node only has to follow the new leader. After a takeover, move this directory away, and run "
                        + Operation.REPLICA_JOIN.command() + " with the new leader's key"
                : "Keep only that one running; to return here, run " + Operation.RESTORE.command();
    }

    private static boolean isClusterNode(Path data) {
        return Files.exists(DataDirectory.GROUP_KEY.in(data));
    }
}
