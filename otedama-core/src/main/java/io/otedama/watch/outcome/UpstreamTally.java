package io.otedama.watch.outcome;

/** Counts the shares that one upstream should have received between two evaluations. Thread-safe. */
final class UpstreamTally {
    private double expected;
    private long due;
    private double shareWork;

    /**
     * One period, in shares at the upstream's difficulty.
     *
     * @param expected the number of shares that the credited work yields on average
     * @param due the number that it actually yielded
     * @param shareWork the expected hashes of one such share
     */
    record Period(double expected, long due, double shareWork) {}

    /** Records an accepted share of the given work, whose hash is a fraction of 2^256. Does not allocate. */
    synchronized void onAccepted(double work, double hash, double upstreamWork) {
        expected += Math.min(1, work / upstreamWork);
        due += hash * upstreamWork <= 1 ? 1 : 0;
        shareWork = upstreamWork;
    }

    /** Returns the period that ends now, and starts the next one. */
    synchronized Period take() {
        Period period = new Period(expected, due, shareWork);
        expected = 0;
        due = 0;
        return period;
    }
}
