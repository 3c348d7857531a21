package io.otedama.pow;

/**
 * Describes the algorithm of a coin family to the parts of the engine that need only its name and difficulty scale. It
 * hashes no headers: the family's {@link io.otedama.chain.Puzzle} verifies shares.
 */
record FamilyProofOfWork(String name, long shareMultiplier) implements ProofOfWork {
    /** Shares are verified before they enter the ring buffer, so the pipeline needs no validator stage. */
    @Override
    public CostClass costClass() {
        return CostClass.CHEAP;
    }

    @Override
    public PowHasher newHasher() {
        return (header, headerOffset, out, outOffset) -> {
            throw new IllegalStateException(name + " does not hash 80-byte block headers");
        };
    }
}
