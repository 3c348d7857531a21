package io.otedama.upstream;

import io.otedama.chain.Work;

/** Approximate amounts of work, for statistics and never for credit. Does not allocate. */
final class Hashes {

    private Hashes() {}

    static double of(Work work) {
        return unsigned(work.hi()) * 0x1p64 + unsigned(work.lo());
    }

    /** Returns the expected number of hashes until one meets this threshold. */
    static double toMeet(Threshold threshold) {
        return 0x1p128 / (unsigned(threshold.high()) * 0x1p64 + unsigned(threshold.low()) + 1);
    }

    private static double unsigned(long value) {
        return value < 0 ? (double) value + 0x1p64 : (double) value;
    }
}
