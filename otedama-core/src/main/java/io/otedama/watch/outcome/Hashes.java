package io.otedama.watch.outcome;

import io.otedama.chain.Work;
import io.otedama.internal.Unsigned128;

/** Converts exact work to the approximate numbers that the checks calculate with. */
final class Hashes {
    private Hashes() {}

    /** Converts work to a number of hashes. Does not allocate. */
    static double of(Work work) {
        return of(work.hi(), work.lo());
    }

    static double of(long hi, long lo) {
        return Unsigned128.toDouble(hi, lo);
    }
}
