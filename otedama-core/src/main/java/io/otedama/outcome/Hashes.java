package io.otedama.outcome;

import io.otedama.chain.Work;

/** Converts exact work to the approximate numbers that the checks calculate with. */
final class Hashes {
    private Hashes() {}

    /** Does not allocate. */
    static double of(Work work) {
        return work.hi() * 0x1p64 + (work.lo() >>> 1) * 2.0 + (work.lo() & 1);
    }
}
