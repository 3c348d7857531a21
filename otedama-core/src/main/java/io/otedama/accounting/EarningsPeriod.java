package io.otedama.accounting;

import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.payout.BlockWeights;
import java.math.BigInteger;

/**
 * The expected value of the work done for one earnings account (an address that upstream pools pay to) during an hour,
 * during several hours of one day, or on one block height within an hour. Hours are counted from 1970.
 *
 * @param endHour the first hour after the period
 * @param height the highest template of the pool's own node during the period; 0 if that is not recorded
 * @param values the expected value of each ledger account's work, in base units times 2^{@value #FRACTION_BITS}
 * @param total their sum, kept because reports read it often
 * @param settled whether an upstream pool has paid for it
 */
record EarningsPeriod(
        long startHour, long endHour, int height, BlockWeights values, BigInteger total, boolean settled) {
    /**
     * The fixed-point precision. It is needed because half a minute of a small miner's work is worth far less than a
     * base unit.
     */
    static final int FRACTION_BITS = 64;

    static final long HOUR_MILLIS = 3_600_000;
    static final int HOURS_PER_DAY = 24;

    EarningsPeriod(long startHour, long endHour, int height, BlockWeights values, boolean settled) {
        this(startHour, endHour, height, values, values.total(), settled);
    }

    static long hourOf(long epochMillis) {
        return Math.floorDiv(epochMillis, HOUR_MILLIS);
    }

    static BigInteger toValue(long baseUnits) {
        return BigInteger.valueOf(baseUnits).shiftLeft(FRACTION_BITS);
    }

    /**
     * Converts a value to base units, rounding down. Saturates on overflow, so that a display-only figure cannot stop
     * the ledger.
     */
    static long toBaseUnits(BigInteger value) {
        return value.shiftRight(FRACTION_BITS)
                .min(BigInteger.valueOf(Long.MAX_VALUE))
                .longValueExact();
    }

    /** Returns the UTC date on which this period's day begins, counted from 1970-01-01. */
    long day(int cutoffHour) {
        return Math.floorDiv(startHour - cutoffHour, HOURS_PER_DAY);
    }

    /** Returns the first hour after this period's day. */
    long endOfDay(int cutoffHour) {
        return Math.max(endHour, (day(cutoffHour) + 1) * HOURS_PER_DAY + cutoffHour);
    }

    boolean isWithin(int cutoffHour, long firstDay, long lastDay) {
        return day(cutoffHour) >= firstDay && day(cutoffHour) <= lastDay;
    }

    EarningsPeriod plus(EarningsPeriod later) {
        return new EarningsPeriod(
                startHour,
                Math.max(endHour, later.endHour),
                Math.max(height, later.height),
                values.plus(later.values),
                settled);
    }

    EarningsPeriod asSettled() {
        return new EarningsPeriod(startHour, endHour, height, values, true);
    }

    void write(StateWriter out, boolean withHeight) {
        out.putLong(startHour).putLong(endHour);
        if (withHeight) {
            out.putInt(height);
        }
        values.write(out);
        out.putBoolean(settled);
    }

    static EarningsPeriod read(StateReader in, boolean withHeight) {
        return new EarningsPeriod(
                in.getLong(), in.getLong(), withHeight ? in.getInt() : 0, BlockWeights.read(in), in.getBoolean());
    }
}
