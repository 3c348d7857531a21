package io.otedama.watch.outcome;

import io.otedama.chain.Hash256;
import io.otedama.spi.ClientClass;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One worker's shares between two evaluations. Work is in expected hashes, at the difficulty assigned to the miner.
 * Mutable and reused, because a large pool has one for every worker in every minute. Not thread-safe.
 */
final class Period {
    /** The number of valid shares, accepted or not. */
    long shares;

    long acceptedShares;
    double accepted;

    /** All valid work, accepted or not. */
    double work;

    boolean hasUpstreamWork;

    /** The greatest hash among the accepted shares, as a fraction of its target. */
    double weakestHash;

    /** The valid work that was not accepted. */
    Map<Problem, Double> lost = Map.of();

    ClientClass clientClass = ClientClass.STANDARD;

    /** The previous block of the latest share whose job had not been replaced; null if there was none. */
    @Nullable
    Hash256 tip;

    int tipHeight;
}
