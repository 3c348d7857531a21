package io.otedama.internal;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntBinaryOperator;

/**
 * Computes exactly the result of {@link Apportionment} for unsigned 128-bit weights, without a division or an object
 * per weight. Not thread-safe.
 *
 * <p>Each weight is multiplied by {@code floor(amount · 2^192 / total)}. That gives its part and the first 64 bits of
 * its fraction, too low by less than {@link #ERROR}. Wherever this error could matter, which is just below a whole
 * number and around the smallest remainder that gets an extra unit, {@link BigInteger} decides.
 */
public final class Apportionment128 {
    public static final int WEIGHT_BITS = 128;

    private static final int RATIO_SCALE_BITS = 192;

    /**
     * The error bound, in units of 2^-64: less than one for rounding the ratio, and less than one for each of three
     * omitted partial products.
     */
    private static final long ERROR = 4;

    private final long[] highWords;
    private final long[] lowWords;
    private int size;

    // The total weight, in 192 bits.
    private long totalTop;
    private long totalHi;
    private long totalLo;

    /** @param capacity the maximum number of weights that will be added */
    public Apportionment128(int capacity) {
        highWords = new long[capacity];
        lowWords = new long[capacity];
    }

    /** Adds the weight of the next position. */
    public void add(long hi, long lo) {
        highWords[size] = hi;
        lowWords[size++] = lo;
        totalLo += lo;
        long carry = carry(totalLo, lo);
        totalHi += carry;
        totalTop += carry(totalHi, carry);
        totalHi += hi;
        totalTop += carry(totalHi, hi);
    }

    /**
     * Returns one part for each weight; {@code tieBreak} orders two positions whose remainders are equal.
     *
     * @throws IllegalArgumentException for a negative amount, or when all weights are zero
     */
    public long[] divide(long amount, IntBinaryOperator tieBreak) {
        BigInteger total = unsigned(0, totalTop).shiftLeft(WEIGHT_BITS).add(unsigned(totalHi, totalLo));
        if (amount < 0 || total.signum() == 0) {
            throw new IllegalArgumentException(amount + " base units cannot be divided by a total weight of " + total);
        }
        Division division = new Division(amount, total);
        long leftover = amount;
        for (int i = 0; i < size; i++) {
            leftover -= division.roundDown(i);
        }
        division.distributeLeftover(Math.toIntExact(leftover), tieBreak);
        return division.parts;
    }

    /** Returns the carry of an unsigned addition, given its sum and either operand. */
    private static long carry(long sum, long operand) {
        return Long.compareUnsigned(sum, operand) < 0 ? 1 : 0;
    }

    private static long unsignedMultiplyHigh(long a, long b) {
        return Math.multiplyHigh(a, b) + (a >> 63 & b) + (b >> 63 & a);
    }

    private static BigInteger unsigned(long hi, long lo) {
        byte[] bytes = new byte[2 * Long.BYTES];
        ByteArrays.putBigEndian(bytes, 0, Long.BYTES, hi);
        ByteArrays.putBigEndian(bytes, Long.BYTES, Long.BYTES, lo);
        return new BigInteger(1, bytes);
    }

    private final class Division {
        private final BigInteger amount;
        private final BigInteger total;

        /** The ratio in words of 64 bits, the least significant first. The last one is its whole part. */
        private final long[] ratio = new long[4];

        private final long[] parts = new long[size];

        /** The first 63 bits of each fraction, so that they sort as signed numbers. Too low by less than ERROR. */
        private final long[] fractions = new long[size];

        private final Map<Integer, BigInteger> remainders = new HashMap<>();

        // The product for the current weight.
        private long whole;
        private long fraction;

        Division(long amount, BigInteger total) {
            this.amount = BigInteger.valueOf(amount);
            this.total = total;
            BigInteger scaled = this.amount.shiftLeft(RATIO_SCALE_BITS).divide(total);
            Arrays.setAll(ratio, word -> scaled.shiftRight(word * Long.SIZE).longValue());
        }

        /** Computes the part of one position, rounded down. It cannot overflow, as no weight exceeds the total. */
        long roundDown(int position) {
            long hi = highWords[position];
            long lo = lowWords[position];
            whole = lo * ratio[3]
                    + hi * ratio[2]
                    + unsignedMultiplyHigh(lo, ratio[2])
                    + unsignedMultiplyHigh(hi, ratio[1]);
            fraction = lo * ratio[2];
            addToFraction(hi * ratio[1]);
            addToFraction(unsignedMultiplyHigh(lo, ratio[1]));
            addToFraction(unsignedMultiplyHigh(hi, ratio[0]));
            if (carry(fraction + ERROR, ERROR) != 0) {
                BigInteger exact = product(position).shiftLeft(Long.SIZE).divide(total);
                whole = exact.shiftRight(Long.SIZE).longValueExact();
                fraction = exact.longValue();
            }
            parts[position] = whole;
            fractions[position] = fraction >>> 1;
            return whole;
        }

        private void addToFraction(long term) {
            fraction += term;
            whole += carry(fraction, term);
        }

        /** Adds one unit to the parts with the {@code leftover} largest remainders. */
        void distributeLeftover(int leftover, IntBinaryOperator tieBreak) {
            if (leftover == 0) {
                return;
            }
            long[] sorted = fractions.clone();
            Arrays.sort(sorted);
            long threshold = sorted[size - leftover];
            List<Integer> nearTies = new ArrayList<>();
            int remaining = leftover;
            for (int i = 0; i < size; i++) {
                long distance = fractions[i] - threshold;
                if (distance >= ERROR) {
                    parts[i]++;
                    remaining--;
                } else if (distance > -ERROR) {
                    nearTies.add(i);
                }
            }
            nearTies.sort((a, b) -> {
                boolean sameWeight = highWords[a] == highWords[b] && lowWords[a] == lowWords[b];
                int order = sameWeight ? 0 : remainder(b).compareTo(remainder(a));
                return order != 0 ? order : tieBreak.applyAsInt(a, b);
            });
            nearTies.subList(0, remaining).forEach(i -> parts[i]++);
        }

        private BigInteger remainder(int position) {
            return remainders.computeIfAbsent(position, i -> product(i).mod(total));
        }

        private BigInteger product(int position) {
            return amount.multiply(unsigned(highWords[position], lowWords[position]));
        }
    }
}
