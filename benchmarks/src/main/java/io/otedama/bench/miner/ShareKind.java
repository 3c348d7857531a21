package io.otedama.bench.miner;

/** The kinds of submit that the generator can send, valid or deliberately invalid. */
public enum ShareKind {
    /** A share that meets the target and was never sent before. */
    GOOD,
    /** One whose hash misses the target. */
    LOW,
    /** The connection's last good share once more. */
    DUPLICATE,
    /** A share for a job that the server does not know. */
    STALE,
    /** A submit that this connection must not send, yet is answered: half of the parameters, the wrong kind of channel. */
    MALFORMED,
    /** One whose hash nobody has looked at. */
    RANDOM,
    /** One that solves a block. */
    BLOCK
}
