package io.otedama.upstream;

import io.otedama.chain.Work;
import io.otedama.internal.Unsigned128;

/** Approximate amounts of work, for statistics and never for credit. Does not allocate. */
final class Hashes {

    private Hashes() {}

    static double of(Work work) {
        return Unsigned128.toDouble(work.hi(), work.lo());
    }

    /** Returns the expected number of hashes until one meets this threshold. */
    static double toMeet(Threshold threshold) {
        return 0x1p128 / (Unsigned128.toDouble(threshold.high(), threshold.low()) + 1);
    }
}
