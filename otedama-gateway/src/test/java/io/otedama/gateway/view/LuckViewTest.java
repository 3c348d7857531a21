package io.otedama.gateway.view;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.otedama.chain.Hash256;
import io.otedama.chain.Work;
import io.otedama.gateway.view.RoundView.LuckView;
import io.otedama.spi.StoredRound;
import java.math.BigInteger;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LuckViewTest {
    private static StoredRound round(int effortPercent) {
        return new StoredRound(
                Hash256.ZERO,
                1,
                2,
                0,
                0,
                1,
                Work.of(BigInteger.valueOf(effortPercent)),
                Work.of(BigInteger.valueOf(100)));
    }

    @Test
    void thePoolsLuckCoversEveryCompletedRound() {
        PoolView.Luck luck = LuckView.longest(List.of(round(38), round(104), round(110)));

        assertThat(luck.blocks()).isEqualTo(3);
        assertThat(luck.percent()).isCloseTo(119, within(0.5));
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "31, 31", "128, 128", "129, 128"})
    void luckCoversAtMost128Rounds(int rounds, int covered) {
        assertThat(LuckView.longest(Collections.nCopies(rounds, round(100))).blocks())
                .isEqualTo(covered);
    }
}
