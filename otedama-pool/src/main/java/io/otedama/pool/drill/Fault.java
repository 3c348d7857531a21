package io.otedama.pool.drill;

/** A fault that a drill injects into the cluster's leader. */
enum Fault {
    /** The leader's process is killed. */
    KILL("killed"),

    /** The leader's process is suspended, and later resumed. */
    PAUSE("paused"),

    /** The leader is partitioned from the other nodes. */
    CUT("cut off"),

    /**
     * The leader is killed after a follower was restored from an older copy, so the next election depends on the
     * restored node.
     */
    RESTORE("killed after another node was restored"),

    /** The leader is killed after it has warned that its followers each have a different fee. */
    SETTINGS("killed while the nodes had different fees"),

    /** The leader is killed after finding a block that the chain has but no other node knows. */
    BLOCK("killed as it found a block");

    /** What happened to the node, as a phrase for the report. */
    final String description;

    Fault(String description) {
        this.description = description;
    }
}
