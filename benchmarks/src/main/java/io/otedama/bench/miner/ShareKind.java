package io.otedama.bench.miner;

/** The kinds of submit that the generator can send, valid or deliberately invalid. */
public enum ShareKind {
    /** A share that meets the target and was never sent before. */
    GOOD,
    /** A share whose hash misses the target. */
    LOW,
    /** A repeat of the connection's last valid share. */
    DUPLICATE,
    /** A share for a job that the server does not know. */
    STALE,
    /** An invalid submit that still gets a response: it has missing parameters, or is for the wrong kind of channel. */
    MALFORMED,
    /** A share whose hash was never computed. */
    RANDOM,
    /** A share that solves a block. */
    BLOCK
}
