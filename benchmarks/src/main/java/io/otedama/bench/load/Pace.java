package io.otedama.bench.load;

/**
 * The rate at which shares are submitted.
 *
 * @param perSecond shares per second over all connections; {@link #NONE} for no shares, or {@link #MAX} for as many as
 *     the server can respond to
 */
public record Pace(double perSecond) {
    /** No shares are submitted. */
    public static final Pace NONE = new Pace(0);

    /** Each response triggers the next submit. */
    public static final Pace MAX = new Pace(Double.POSITIVE_INFINITY);

    boolean isNone() {
        return perSecond == 0;
    }

    boolean isMax() {
        return Double.isInfinite(perSecond);
    }

    @Override
    public String toString() {
        return isNone() ? "none" : isMax() ? "max" : Long.toString(Math.round(perSecond));
    }
}
