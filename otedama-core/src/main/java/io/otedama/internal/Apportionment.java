package io.otedama.internal;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntBinaryOperator;

/**
 * Divides an integer amount in proportion to weights by the largest remainder (Hamilton) method. Each part is rounded
 * down, and the leftover units go to the largest remainders, so the parts add up exactly.
 */
public final class Apportionment {
    private Apportionment() {}

    /**
     * Returns one part for each weight; {@code tieBreak} orders two positions whose remainders are equal.
     *
     * @throws IllegalArgumentException for a negative amount or weight, or when all weights are zero
     */
    public static long[] divide(long amount, BigInteger[] weights, IntBinaryOperator tieBreak) {
        BigInteger total = BigInteger.ZERO;
        for (BigInteger weight : weights) {
            if (weight.signum() < 0) {
                throw new IllegalArgumentException("a weight is negative: " + weight);
            }
            total = total.add(weight);
        }
        if (amount < 0 || total.signum() == 0) {
            throw new IllegalArgumentException(amount + " base units cannot be divided by a total weight of " + total);
        }
        long[] parts = new long[weights.length];
        BigInteger[] remainders = new BigInteger[weights.length];
        long leftover = amount;
        BigInteger whole = BigInteger.valueOf(amount);
        for (int i = 0; i < weights.length; i++) {
            BigInteger[] division = whole.multiply(weights[i]).divideAndRemainder(total);
            parts[i] = division[0].longValueExact();
            remainders[i] = division[1];
            leftover -= parts[i];
        }
        distributeLeftover((int) leftover, parts, remainders, total.bitLength(), tieBreak);
        return parts;
    }

    /** Divides an amount in proportion to other amounts; among equal remainders, the earliest position wins. */
    public static long[] divide(long amount, long[] weights) {
        return divide(
                amount,
                Arrays.stream(weights).mapToObj(BigInteger::valueOf).toArray(BigInteger[]::new),
                Integer::compare);
    }

    /**
     * Adds one unit to the parts with the largest remainders. Sorts by the upper bits of the remainders, and compares
     * exactly only those that tie with the last one to get a unit.
     */
    private static void distributeLeftover(
            int leftover, long[] parts, BigInteger[] remainders, int bits, IntBinaryOperator tieBreak) {
        if (leftover == 0) {
            return;
        }
        int lowerBits = Math.max(0, bits - (Long.SIZE - 1));
        long[] upper = new long[parts.length];
        Arrays.setAll(upper, i -> remainders[i].shiftRight(lowerBits).longValue());
        long[] sorted = upper.clone();
        Arrays.sort(sorted);
        long threshold = sorted[sorted.length - leftover];
        List<Integer> ties = new ArrayList<>();
        int remaining = leftover;
        for (int i = 0; i < parts.length; i++) {
            if (upper[i] > threshold) {
                parts[i]++;
                remaining--;
            } else if (upper[i] == threshold) {
                ties.add(i);
            }
        }
        ties.sort(Comparator.<Integer, BigInteger>comparing(i -> remainders[i], Comparator.reverseOrder())
                .thenComparing(tieBreak::applyAsInt));
        ties.subList(0, remaining).forEach(i -> parts[i]++);
    }
}
