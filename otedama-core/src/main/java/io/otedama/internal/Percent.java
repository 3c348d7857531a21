package io.otedama.internal;

import java.math.BigDecimal;

/** Converts a percentage to the basis points in which fees are stored. */
public final class Percent {
    private Percent() {}

    /** @throws IllegalArgumentException unless it is from 0 to 100, with at most two decimals */
    public static int toBasisPoints(BigDecimal percent) {
        if (percent.signum() < 0
                || percent.compareTo(BigDecimal.valueOf(100)) > 0
                || percent.stripTrailingZeros().scale() > 2) {
            throw new IllegalArgumentException(
                    "a fee must be 0 to 100 percent, with at most two decimals, but is " + percent);
        }
        return percent.movePointRight(2).intValueExact();
    }
}
