package io.otedama.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Hex;
import io.otedama.spi.CoinbaseSplitSource.CoinbaseSplit;
import io.otedama.spi.MiningJob.Purpose;
import org.junit.jupiter.api.Test;

class JobNumbersTest {
    private static final long START = 1_800_000_000_000L;

    @Test
    void restartOnSameTipYieldsNewJobIds() {
        assertThat(first(START + 1_000).id()).isNotEqualTo(first(START).id());
    }

    @Test
    void firstJobNumberAlwaysFitsStratumV2() {
        assertThat(first(0).number()).isEqualTo(1);
        assertThat(first(Long.MAX_VALUE).number()).isEqualTo(65_536);
    }

    private static Job first(long boot) {
        JobFactory factory = new JobFactory(
                ExtranonceLayout.DEFAULT,
                Hex.decode("00146f58bac9506f9bfb821d62e69330410bb56f0085"),
                "",
                (value, clientClass, budget) -> CoinbaseSplit.POOL_ONLY,
                solution -> {},
                boot);
        return factory.make(CoinbaseRulesTest.template().build(), Purpose.NEW_BLOCK, 1_700_000_000);
    }
}
