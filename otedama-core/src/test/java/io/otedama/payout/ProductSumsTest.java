package io.otedama.payout;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.SeededRandom;
import io.otedama.chain.Work;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import java.math.BigInteger;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ProductSumsTest {
    @Test
    void sumsMatchArbitraryPrecisionArithmetic() {
        Random random = new Random(SeededRandom.seedFor(ProductSumsTest.class));
        ProductSums sums = new ProductSums();
        BigInteger[] expected = {BigInteger.ZERO, BigInteger.ZERO};
        for (int i = 0; i < 2_000; i++) {
            int index = random.nextInt(2);
            Work work = new Work(random.nextLong() >>> (12 + random.nextInt(52)), i % 3 == 0 ? -1 : random.nextLong());
            long amount = i % 5 == 0 ? Long.MAX_VALUE : random.nextLong() >>> (1 + random.nextInt(63));
            sums.add(index, work.hi(), work.lo(), amount);
            expected[index] = expected[index].add(work.toBigInteger().multiply(BigInteger.valueOf(amount)));

            assertThat(sums.get(index)).isEqualTo(expected[index]);
            assertThat(sums.isLess(0, 1)).isEqualTo(expected[0].compareTo(expected[1]) < 0);
        }
        StateWriter out = new StateWriter();
        sums.write(out);
        ProductSums restored = new ProductSums();
        restored.read(new StateReader(out.toBytes()));
        assertThat(restored.get(1)).isEqualTo(expected[1]);
    }
}
