package io.otedama.pool.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Hash256;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Compares with manually calculated results. A block takes 80 hashes, so the window holds 40: thirteen shares and a
 * third.
 */
class PlainSumTest {
    private static final int ANN_SHARES = 30;

    /** Ann mines under the first leader, Bob under the next. */
    private final PlainSum sum = new PlainSum(IntStream.range(0, 60)
            .mapToObj(i -> new PlainSum.Share(header(i), i / ANN_SHARES, i < ANN_SHARES ? "ann" : "bob", 3))
            .toList());

    private static Hash256 header(int number) {
        return Hash256.ofDisplay("%064x".formatted(number));
    }

    private static PlainSum.Block block(int header, int shift) {
        return new PlainSum.Block(header(header), shift, "ann", 1_000, 80, 2_000);
    }

    @Test
    void blockIsSplitOverWindowEndingWithItsShare() {
        sum.compareSplit(block(ANN_SHARES + 9, 1), Map.of("ann", 200L, "bob", 600L));
        sum.compareMiner("ann", 200, 200, 10);
        sum.compareMiner("bob", 600, 591, 10);
        assertThat(sum.differences()).isEmpty();

        sum.compareMiner("ann", 201, 200, 10);
        sum.compareMiner("ann", 200, 201, 10);
        sum.compareMiner("bob", 600, 590, 10);
        assertThat(sum.differences())
                .isEqualTo(List.of(
                        "ann is credited 201, expected 200",
                        "ann has received 201, expected 200",
                        "bob has received 590, expected 600"));
    }

    @Test
    void onlyRoundingRemainderMayGoToMinerAsExtra() {
        PlainSum.Block odd = new PlainSum.Block(header(ANN_SHARES + 9), 1, "bob", 801, 80, 0);
        sum.compareSplit(odd, Map.of("ann", 200L, "bob", 601L));
        assertThat(sum.differences()).isEmpty();

        sum.compareSplit(odd, Map.of("ann", 200L, "bob", 600L));
        sum.compareSplit(odd, Map.of("ann", 199L, "bob", 602L));
        assertThat(sum.differences()).hasSize(2);
    }

    @Test
    void lateReportedBlockPaysNoLaterShares() {
        sum.compareSplit(block(999, 0), Map.of("ann", 800L));
        assertThat(sum.differences()).isEmpty();

        sum.compareSplit(block(998, 0), Map.of("bob", 800L));
        sum.compareSplit(block(997, 0), Map.of());
        assertThat(sum.differences()).hasSize(2).allMatch(line -> line.endsWith("expected {ann=800}"));
    }
}
