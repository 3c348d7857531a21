package io.otedama.simulator;

import java.util.SplittableRandom;

/**
 * The random part of a run: a Poisson process of blocks. It is measured in work, not in steps, so one seed gives the same
 * blocks whatever the scheme and the length of a step. Not thread-safe.
 */
final class BlockDraws {
    private static final int DISCARDED_BITS = 11;
    private static final double UNIT = 0x1.0p-53;

    private final SplittableRandom random;
    private double remainingBlocks;

    BlockDraws(long seed) {
        random = new SplittableRandom(seed);
        nextBlock();
    }

    /** Returns the work until the next block, as a multiple of the expected work per block. */
    double remainingBlocks() {
        return remainingBlocks;
    }

    void advance(double blocks) {
        remainingBlocks -= blocks;
    }

    void nextBlock() {
        remainingBlocks = -StrictMath.log1p(-uniform());
    }

    /** Returns a number from 0 to just below 1. The JDK does not promise the algorithm of its own {@code nextDouble}. */
    double uniform() {
        return (random.nextLong() >>> DISCARDED_BITS) * UNIT;
    }
}
