package io.otedama.gateway.csv;

import java.math.BigDecimal;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;

/** Adds up a column from the top, to verify its totals and its subtotals at any depth. Not thread-safe. */
public final class ColumnSum {
    /** A spreadsheet rounds a number that has more digits than this. */
    private static final int DISPLAYED_DIGITS = 10;

    private static final BigDecimal FLOATING_POINT_ERROR = new BigDecimal("1E-14");

    private final NavigableSet<BigDecimal> sumsBeforeGroups = new TreeSet<>(List.of(BigDecimal.ZERO));
    private final BigDecimal whole;
    private BigDecimal sum = BigDecimal.ZERO;

    /** @param whole the sum of all rows, which a total may state in any place */
    public ColumnSum(BigDecimal whole) {
        this.whole = whole;
    }

    public void add(BigDecimal value) {
        sum = sum.add(value);
    }

    /** Notes that a later subtotal may count from here. */
    public void beginGroup() {
        sumsBeforeGroups.add(sum);
    }

    /** Returns whether a row in this place can state exactly this total. */
    public boolean agreesWith(BigDecimal total) {
        return agreesWith(total, BigDecimal.ZERO);
    }

    /** Like {@link #agreesWith(BigDecimal)}, but allows for the rounding of a long number. */
    boolean agreesWithDisplayed(BigDecimal total) {
        BigDecimal rounding = BigDecimal.valueOf(5, total.scale() + 1);
        return agreesWith(
                total,
                total.precision() < DISPLAYED_DIGITS
                        ? BigDecimal.ZERO
                        : rounding.max(total.abs().multiply(FLOATING_POINT_ERROR)));
    }

    private boolean agreesWith(BigDecimal total, BigDecimal tolerance) {
        BigDecimal before = sum.subtract(total);
        return whole.subtract(total).abs().compareTo(tolerance) <= 0
                || !sumsBeforeGroups
                        .subSet(before.subtract(tolerance), true, before.add(tolerance), true)
                        .isEmpty();
    }
}
