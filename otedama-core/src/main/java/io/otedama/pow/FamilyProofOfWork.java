package io.otedama.pow;

import io.otedama.chain.Network;
import java.util.Optional;

/**
 * Describes the algorithm of a coin family to the parts of the engine that need only its name and difficulty scale. It
 * hashes no headers: the family's {@link io.otedama.chain.Puzzle} verifies shares.
 */
record FamilyProofOfWork(String name, long shareMultiplier) implements ProofOfWork {
    /** Returns empty for a Bitcoin-like chain, whose algorithm hashes headers and is found by its name. */
    static Optional<ProofOfWork> of(Network chain) {
        return Optional.ofNullable(chain.rules().family())
                .map(family -> new FamilyProofOfWork(chain.algorithm(), family.shareMultiplier()));
    }

    /** Shares are verified before they enter the ring buffer, so the pipeline needs no validator stage. */
    @Override
    public CostClass costClass() {
        return CostClass.CHEAP;
    }

    /**
     * Every ingress lane creates a hasher, although a family's shares never reach it. It fails when used, because any
     * hash that it returned would be taken for a proof of work.
     */
    @Override
    public PowHasher newHasher() {
        return (header, headerOffset, out, outOffset) -> {
            throw new IllegalStateException(name + " does not hash 80-byte block headers");
        };
    }
}
