package io.otedama.pool.drill;

/** A fault that a drill injects into the cluster's leader. */
enum Fault {
    /** Its process ends at once. */
    KILL("killed"),

    /** Its process stops, and goes on later as if nothing had happened. */
    PAUSE("paused"),

    /** Nothing comes through between it and the others. */
    CUT("cut off"),

    /** It is killed after another member was restored from an older copy, without which nobody leads then. */
    RESTORE("killed after another node was restored"),

    /** It is killed after it has warned of the others, which have each another fee. */
    SETTINGS("killed while the nodes had different fees"),

    /** It is killed with a block that the chain has, and no other member. */
    BLOCK("killed as it found a block");

    /** What was done to the member, in a sentence. */
    final String done;

    Fault(String done) {
        this.done = done;
    }
}
