package io.otedama.simulation.oracle;

import java.util.Objects;
import java.util.stream.Stream;

/**
 * An acknowledged share for the pool's own chain, linked to the one before it. A restore continues from an earlier
 * share, so the shares form a tree, and each block sees exactly the shares that the pool knew when it was found.
 */
final class Share {
    final String miner;
    final long work;
    final Terms terms;
    final Fees fees;

    /** The transaction fees of the share's job. */
    final long jobFees;

    /** Null for the first share. */
    final Share previous;

    Share(String miner, long work, long jobFees, Terms terms, Fees fees, Share previous) {
        this.miner = miner;
        this.work = work;
        this.jobFees = jobFees;
        this.terms = terms;
        this.fees = fees;
        this.previous = previous;
    }

    /** Returns this share and all before it, newest first. */
    Stream<Share> history() {
        return Stream.iterate(this, Objects::nonNull, share -> share.previous);
    }
}
