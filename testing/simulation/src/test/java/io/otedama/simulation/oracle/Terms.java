package io.otedama.simulation.oracle;

/**
 * A payout scheme and its parameters.
 *
 * @param window in blocks' worth of work; ignored by schemes without a window
 * @param direct whether the coinbase pays miners
 * @param maxFeesPercent the part of the subsidy up to which {@code fpps} pays for a job's transaction fees
 */
public record Terms(Scheme scheme, int window, int feeBasisPoints, boolean direct, int maxFeesPercent) {
    public enum Scheme {
        SOLO,
        PROP,
        PPLNS,
        TIDES,
        PPS,
        FPPS,
        /** The sample plug-in with its default parameters. Its state changes at each block. */
        DGM
    }

    public Terms withFee(int basisPoints) {
        return new Terms(scheme, window, basisPoints, direct, maxFeesPercent);
    }

    public boolean hasWindow() {
        return scheme == Scheme.PPLNS || scheme == Scheme.TIDES;
    }

    public boolean paysPerShare() {
        return scheme == Scheme.PPS || scheme == Scheme.FPPS;
    }

    /** Returns the part of a job's transaction fees that its shares are paid for. */
    public long paidFees(JobValue job) {
        return scheme == Scheme.FPPS ? Math.min(job.fees(), job.subsidy() * maxFeesPercent / 100) : 0;
    }

    /** Returns whether shares keep counting as before when the operator changes from these terms to the others. */
    boolean countsLike(Terms other) {
        return scheme == other.scheme && (!hasWindow() || window == other.window);
    }

    /** Merge-mined blocks cannot be paid per share or in the coinbase. */
    Terms forMergedCoin() {
        return paysPerShare()
                ? new Terms(Scheme.PPLNS, 2, feeBasisPoints, false, maxFeesPercent)
                : new Terms(scheme, window, feeBasisPoints, false, maxFeesPercent);
    }
}
