package io.otedama.event;

import io.otedama.chain.Hash256;
import java.util.List;

/**
 * An event that a pool publishes to its {@link PoolListener}s, such as a new job, a found block or a ban. Immutable.
 */
public sealed interface PoolEvent {
    /** Returns when the event occurred, in epoch milliseconds. */
    long epochMillis();

    /**
     * A new job was sent to miners.
     *
     * @param newBlock true if the job builds on a new chain tip
     */
    record JobIssued(long epochMillis, String jobId, int height, boolean newBlock) implements PoolEvent {}

    /**
     * A share met the network target, and its block is being submitted.
     *
     * @param worker the worker that found it
     * @param coinbaseValue subsidy plus fees, in base units
     */
    record BlockFound(long epochMillis, int height, Hash256 hash, String worker, long coinbaseValue)
            implements PoolEvent {}

    /**
     * All nodes have responded to the submission of a block.
     *
     * @param accepted true if at least one node has the block
     * @param answers each node's response, one line per node
     */
    record BlockSubmitted(long epochMillis, int height, Hash256 hash, boolean accepted, List<String> answers)
            implements PoolEvent {}

    /** One of the pool's blocks entered the best chain, matured or was orphaned. */
    record BlockStatusChanged(long epochMillis, int height, Hash256 hash, Status status) implements PoolEvent {}

    /**
     * A block of a merge-mined chain was found or changed its status.
     *
     * @param chain the chain's name
     * @param status {@code FOUND}, {@code IN_CHAIN}, {@code MATURE} or {@code ORPHANED}
     * @param coinbaseValue base units of that chain
     */
    record MergedBlock(long epochMillis, String chain, int height, Hash256 hash, String status, long coinbaseValue)
            implements PoolEvent {}

    /**
     * The pool entered a new lifecycle state.
     *
     * @param state the name of the new {@code PoolState}
     */
    record StateChanged(long epochMillis, String state) implements PoolEvent {}

    /**
     * An IP address, a network or a worker was temporarily banned.
     *
     * @param network an address or a network; for a single worker at an address, {@code ADDRESS WORKER}
     * @param untilMillis when the ban expires, in epoch milliseconds
     */
    record Banned(long epochMillis, String network, long untilMillis, String reason) implements PoolEvent {}

    /**
     * The operator lifted a ban.
     *
     * @param network the subject, as given in {@link Banned}
     */
    record BanLifted(long epochMillis, String network) implements PoolEvent {}

    /**
     * Attack detection flagged a worker, an account or an IP address as suspicious. An alarm bans nobody.
     *
     * @param kind such as {@code BLOCK_WITHHOLDING}
     * @param subject user name, account or address
     * @param detail the evidence, as human-readable text
     */
    record Alarm(long epochMillis, String kind, String subject, String detail) implements PoolEvent {}

    /** The status of a found block in the chain. */
    enum Status {
        IN_CHAIN,
        MATURE,
        ORPHANED
    }
}
