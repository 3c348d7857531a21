package io.otedama;

/** The lifecycle state of a pool. It only moves forward, and any state can lead to {@link #FAILED}. */
public enum PoolState {
    /** Built, nothing running. */
    NEW,
    /** Connecting to the node, replaying the journal. */
    STARTING,
    /** Miners can connect; they get work as soon as the node has a template. */
    RUNNING,
    /** Shutting down: new shares are rejected while those in flight are finished. */
    DRAINING,
    /** Shut down cleanly. */
    STOPPED,
    /** Startup failed, or a fatal error made the pool stop itself to avoid incorrect results. */
    FAILED
}
