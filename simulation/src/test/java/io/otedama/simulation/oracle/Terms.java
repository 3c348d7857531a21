package io.otedama.simulation.oracle;

/**
 * A payout scheme and its parameters.
 *
 * @param window in blocks' worth of work; ignored by schemes without a window
 * @param direct whether the coinbase pays miners
 */
public record Terms(Scheme scheme, int window, int feeBasisPoints, boolean direct) {
    private static final int ALL_BASIS_POINTS = 10_000;

    public enum Scheme {
        SOLO,
        PROP,
        PPLNS,
        TIDES,
        PPS
    }

    public Terms withFee(int basisPoints) {
        return new Terms(scheme, window, basisPoints, direct);
    }

    public boolean hasWindow() {
        return scheme == Scheme.PPLNS || scheme == Scheme.TIDES;
    }

    long afterFee(long amount) {
        return amount - amount * feeBasisPoints / ALL_BASIS_POINTS;
    }

    /** Returns whether shares keep counting as before when the operator changes from these terms to the others. */
    boolean countsLike(Terms other) {
        return scheme == other.scheme && (!hasWindow() || window == other.window);
    }

    /** Merge-mined blocks cannot be paid per share or in the coinbase. */
    Terms forMergedCoin() {
        return scheme == Scheme.PPS
                ? new Terms(Scheme.PPLNS, 2, feeBasisPoints, false)
                : new Terms(scheme, window, feeBasisPoints, false);
    }
}
