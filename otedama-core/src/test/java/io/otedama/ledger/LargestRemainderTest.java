package io.otedama.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.chain.SeededRandom;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.Comparator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LargestRemainderTest {
    private static long[] divide(long amount, long... weights) {
        return LargestRemainder.divide(
                amount,
                Arrays.stream(weights).mapToObj(BigInteger::valueOf).toArray(BigInteger[]::new),
                Integer::compare);
    }

    @Test
    void leftoverUnitsGoToLargestRemaindersAndTiesToFirst() {
        assertThat(divide(1000, 1, 1, 1)).containsExactly(334, 333, 333);
        assertThat(divide(312_500_000, 5, 3, 1)).containsExactly(173_611_111, 104_166_667, 34_722_222);
        assertThat(divide(0, 1, 2)).containsExactly(0, 0);
        assertThat(divide(2, 0, 1, 0)).containsExactly(0, 2, 0);
    }

    @Test
    void partsSumToAmountAndAreWithinOneUnitOfExact() {
        SeededRandom random = SeededRandom.forTest(getClass());
        for (int round = 0; round < 500; round++) {
            BigInteger[] weights = new BigInteger[1 + random.nextInt(50)];
            Arrays.setAll(weights, i -> new BigInteger(random.nextInt(128), random));
            weights[random.nextInt(weights.length)] = BigInteger.ONE.shiftLeft(random.nextInt(128));
            BigInteger total = Arrays.stream(weights).reduce(BigInteger.ZERO, BigInteger::add);
            long amount = random.nextLong() >>> (1 + random.nextInt(62));
            long[] parts = LargestRemainder.divide(amount, weights, Integer::compare);
            assertThat(Arrays.stream(parts).sum()).isEqualTo(amount);
            for (int i = 0; i < parts.length; i++) {
                BigInteger exact = BigInteger.valueOf(amount).multiply(weights[i]);
                BigInteger distance = BigInteger.valueOf(parts[i])
                        .multiply(total)
                        .subtract(exact)
                        .abs();
                assertThat(distance).isLessThan(total);
            }
        }
    }

    /**
     * The reference implementation for numbers of any size: the floor of each exact part, then one unit each to the
     * largest remainders.
     */
    private static long[] referenceDivision(long amount, BigInteger[] weights) {
        BigInteger total = Arrays.stream(weights).reduce(BigInteger.ZERO, BigInteger::add);
        long[] parts = new long[weights.length];
        BigInteger[] remainders = new BigInteger[weights.length];
        for (int i = 0; i < parts.length; i++) {
            BigInteger exact = BigInteger.valueOf(amount).multiply(weights[i]);
            parts[i] = exact.divide(total).longValueExact();
            remainders[i] = exact.mod(total);
        }
        IntStream.range(0, parts.length)
                .boxed()
                .sorted(Comparator.comparing((Integer i) -> remainders[i]).reversed())
                .limit(amount - Arrays.stream(parts).sum())
                .forEach(i -> parts[i]++);
        return parts;
    }

    @Test
    void partsAreExactForNumbersOfAnySize() {
        SeededRandom random = SeededRandom.forTest(getClass());
        for (int round = 0; round < 1_000; round++) {
            int bits = 1 + random.nextInt(160);
            BigInteger[] weights = new BigInteger[1 + random.nextInt(20)];
            Arrays.setAll(weights, i -> new BigInteger(random.nextInt(bits), random));
            BigInteger max = BigInteger.ONE.shiftLeft(bits);
            weights[0] = random.nextBoolean() ? max : max.subtract(BigInteger.ONE);
            long amount = random.nextLong() >>> (1 + random.nextInt(62));
            assertThat(LargestRemainder.divide(amount, weights, Integer::compare))
                    .as("%d by %s", amount, Arrays.toString(weights))
                    .isEqualTo(referenceDivision(amount, weights));
        }
    }

    @Test
    void distinguishesRemaindersThatDifferOnlyInLowestBits() {
        BigInteger large = BigInteger.ONE.shiftLeft(120);
        BigInteger[] weights = {large, large.add(BigInteger.TWO), large.add(BigInteger.ONE), large.add(BigInteger.ONE)};
        assertThat(LargestRemainder.divide(1, weights, Integer::compare)).containsExactly(0, 1, 0, 0);
        assertThat(LargestRemainder.divide(2, weights, Integer::compare)).containsExactly(0, 1, 1, 0);
        assertThat(LargestRemainder.divide(2, weights, (a, b) -> b - a)).containsExactly(0, 1, 0, 1);
        assertThat(LargestRemainder.divide(3, weights, Integer::compare)).containsExactly(0, 1, 1, 1);
    }

    @Test
    void rejectsNegativeInputsAndZeroTotalWeight() {
        assertThatThrownBy(() -> divide(-1, 1)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> divide(1, -1, 2)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> divide(1, 0)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> divide(1)).isInstanceOf(IllegalArgumentException.class);
    }
}
