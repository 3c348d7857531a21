package io.otedama.payout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import java.math.BigInteger;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Compares {@link BlockWeights} with a plain map. */
class BlockWeightsTest {
    private static final long SEED = 20261221;

    private final Random random = new Random(SEED);

    private TreeMap<Integer, BigInteger> randomWeights() {
        TreeMap<Integer, BigInteger> weights = new TreeMap<>();
        for (int i = random.nextInt(20); i > 0; i--) {
            weights.put(random.nextInt(30), new BigInteger(random.nextInt(200), random));
        }
        return weights;
    }

    private static void check(BlockWeights actual, Map<Integer, BigInteger> expected, BigInteger retained) {
        TreeMap<Integer, BigInteger> positive = new TreeMap<>(expected);
        positive.values().removeIf(weight -> weight.signum() == 0);
        assertThat(actual.byAccount()).as("seed " + SEED).isEqualTo(positive);
        assertThat(actual.size()).isEqualTo(positive.size());
        assertThat(actual.retained()).isEqualTo(retained);
        assertThat(actual.total()).isEqualTo(positive.values().stream().reduce(retained, BigInteger::add));
        for (int account = 0; account < 31; account++) {
            assertThat(actual.weight(account)).isEqualTo(positive.getOrDefault(account, BigInteger.ZERO));
        }
    }

    @Test
    void keepsAndAddsWeightsOfAnySize() {
        for (int i = 0; i < 300; i++) {
            TreeMap<Integer, BigInteger> one = randomWeights();
            TreeMap<Integer, BigInteger> other = randomWeights();
            BigInteger retained = new BigInteger(random.nextInt(100), random);
            BlockWeights weights = BlockWeights.of(one, retained);
            check(weights, one, retained);
            StateWriter out = new StateWriter();
            weights.write(out);
            check(BlockWeights.read(new StateReader(out.toBytes())), one, retained);
            BlockWeights sum = weights.plus(BlockWeights.of(other, BigInteger.TEN));
            other.forEach((account, weight) -> one.merge(account, weight, BigInteger::add));
            check(sum, one, retained.add(BigInteger.TEN));
        }
    }

    @Test
    void rejectsNegativeWeights() {
        Map<Integer, BigInteger> negative = Map.of(7, BigInteger.ONE.negate());
        assertThatIllegalArgumentException()
                .isThrownBy(() -> BlockWeights.of(negative, BigInteger.ZERO))
                .withMessageContaining("account 7");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> BlockWeights.of(Map.of(), BigInteger.TEN.negate()))
                .withMessageContaining("retained");
    }
}
