package io.otedama.pool.embed;

/** The settings of a node in a high-availability cluster; see {@link OtedamaBuilder#replica}. Not thread-safe. */
public final class ReplicaOptions extends SectionOptions {
    ReplicaOptions() {}

    /** Adds this node or a seed node as {@code NAME@HOST:PORT}. This node must be among them. */
    public ReplicaOptions member(String node) {
        add("members", node);
        return this;
    }

    /** Sets whether this node counts towards the quorum. The default is true. */
    public ReplicaOptions votes(boolean voting) {
        put("votes", voting);
        return this;
    }
}
