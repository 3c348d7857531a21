package io.otedama.storage.replica;

import io.otedama.spi.ComponentHealth;
import io.otedama.spi.ComponentHealth.Status;

/**
 * The health problems that a cluster node can have, each with its remedy. The constant names are sent in {@link
 * ReplicaReport}s and must not change.
 */
enum ClusterProblem {
    AWAY(
            Status.DOWN,
            "CLUSTER_NODE_DOWN",
            "a cluster node does not respond",
            "Start it, and open its port to the other nodes; if it is permanently gone, run `replica"
                    + " remove NAME`."),
    BEHIND(
            Status.DEGRADED,
            "CLUSTER_NODE_BEHIND",
            "a cluster node is behind the leader",
            "Keep the leader running until the node has caught up; if its lag does not fall, check its"
                    + " disk and network."),
    OTHER_SETTINGS(
            Status.DEGRADED,
            "CLUSTER_SETTINGS_DIFFER",
            "cluster nodes differ in settings that affect payouts",
            "Make these settings the same on all nodes, and restart those that you have changed."),
    DISK(
            Status.DEGRADED,
            "CLUSTER_DISK_UNWRITABLE",
            "a cluster node cannot write to its disk",
            "Free space on that disk, or repair it."),
    NO_COMMIT(
            Status.DEGRADED,
            "CLUSTER_CANNOT_COMMIT",
            "the cluster cannot commit new records",
            "No shares are accepted meanwhile. Check the disks and logs of all nodes, and start those that are down."),
    NOT_COPIED(
            Status.DEGRADED,
            "CLUSTER_CANNOT_COPY",
            "a cluster node cannot copy the records that it lacks",
            "Start the node that was the last leader; if it is the leader now, empty this node's data"
                    + " directory and run `replica join`."),
    CANNOT_LEAD(
            Status.DEGRADED,
            "CLUSTER_NODE_CANNOT_LEAD",
            "a cluster node could not run the pool",
            "Run `check` with its settings, and fix what it reports."),
    NO_LEADER(
            Status.DEGRADED,
            "CLUSTER_NO_LEADER",
            "the cluster has no leader",
            "Start the nodes that are down, and open their ports to each other. If their majority is lost, run"
                    + " `replica take-over` on a remaining node."),
    WITNESS_LEADS(
            Status.DEGRADED,
            "CLUSTER_WITNESS_LEADS",
            "only a witness has the cluster's latest records",
            "If this persists, start the node that was the last leader."),
    FAILED(
            Status.DOWN,
            "CLUSTER_NODE_FAILED",
            "a cluster node has failed and is restarting",
            "If this persists, free space on its disk and read its log."),
    OLDER(
            Status.DOWN,
            "CLUSTER_NODE_OUTDATED",
            "a cluster node runs an older version than the others",
            "Upgrade Otedama on that node."),
    REMOVED(
            Status.DOWN,
            "CLUSTER_NODE_REMOVED",
            "a node was removed from the cluster",
            "To rejoin it, run `replica join` on that node."),
    OTHER_JOURNAL(
            Status.DOWN,
            "CLUSTER_RECORDS_LOST",
            "a node has records that the cluster has lost",
            "Stop the pool before it pays again, and start a new cluster from this node with `replica"
                    + " found`; or discard these records: move its data directory away, and run `replica join`.");

    private final Status status;
    private final String code;
    private final String cause;
    private final String remedy;

    ClusterProblem(Status status, String code, String cause, String remedy) {
        this.status = status;
        this.code = code;
        this.cause = cause;
        this.remedy = remedy;
    }

    /**
     * Creates an occurrence of this problem.
     *
     * @param detail a description that must stay the same while the problem lasts, because each new one is logged
     */
    Occurrence withDetail(String detail) {
        return new Occurrence(this, detail);
    }

    /** A current occurrence of a problem, with its details. */
    record Occurrence(ClusterProblem problem, String detail) {
        ComponentHealth toHealth(String component) {
            return toHealth(component, problem.status);
        }

        ComponentHealth toHealth(String component, Status status) {
            return ComponentHealth.of(component, status, detail).because(problem.code, problem.cause, problem.remedy);
        }

        /** Returns the detail followed by the remedy. */
        String message() {
            return detail + ". " + problem.remedy;
        }
    }
}
