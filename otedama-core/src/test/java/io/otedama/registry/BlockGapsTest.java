package io.otedama.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.SeededRandom;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import java.math.BigInteger;
import org.junit.jupiter.api.Test;

class BlockGapsTest {
    @Test
    void probabilityIsWorkTimesTargetAndNeverTooHigh() {
        var random = SeededRandom.forTest(getClass());
        for (int i = 0; i < 20_000; i++) {
            BigInteger work = BigInteger.valueOf(random.nextLong() >>> 1)
                    .pow(2)
                    .shiftLeft(2)
                    .shiftRight(random.nextInt(129));
            int exponent = 3 + random.nextInt(30);
            int mantissa = random.nextInt(1 << 23) >> random.nextInt(23);
            long exact = work.multiply(BigInteger.valueOf(mantissa))
                    .multiply(BigInteger.valueOf(BlockGaps.ONE_BLOCK))
                    .shiftLeft(8 * (exponent - 3) - 256)
                    .min(BigInteger.valueOf(BlockGaps.ONE_BLOCK))
                    .longValueExact();

            assertThat(BlockGaps.probability(
                            work.shiftRight(64).longValue(), work.longValue(), (exponent << 24) | mantissa))
                    .isBetween(exact - (exact >> 39) - 1, exact);
        }
    }

    @Test
    void gapsAreBoundedAndStored() {
        BlockGaps gaps = new BlockGaps();
        for (int i = 0; i <= BlockGaps.MAX_CLOSED; i++) {
            gaps.add(0, i, true);
            gaps.add(i + 1, i, false);
        }
        gaps.add(0, Long.MAX_VALUE, false);
        gaps.add(0, 1, false);
        StateWriter out = new StateWriter();
        gaps.write(out);
        BlockGaps restored = new BlockGaps();
        restored.read(new StateReader(out.toBytes()));

        assertThat(restored.of(0))
                .hasSize(BlockGaps.MAX_CLOSED + 1)
                .startsWith(1, 2)
                .endsWith(BlockGaps.MAX_CLOSED, Long.MAX_VALUE);
        assertThat(restored.of(100)).containsExactly(99);
        assertThat(restored.of(-1)).isEmpty();
    }
}
