package io.otedama.payout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.otedama.CoinOutlook;
import java.math.BigDecimal;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class WindowDaysTest {
    private static final double BLOCK_HASHES = 1.5e14 * 0x1p32;

    private static Double days(WindowLength window, double hashrate) {
        return new CoinOutlook("BTC", "any", true, 100, BLOCK_HASHES, 0, false, null, false, 0, 0, null, window)
                .withFee(100)
                .windowDays(hashrate);
    }

    @Test
    void defaultWindowsLastAsLongAsTheManualSays() {
        assertThat(days(PayoutTerms.of("pplns").windowLength(), 50e15)).isCloseTo(298, within(0.5));
        assertThat(days(PayoutTerms.of("tides").windowLength(), 50e15)).isCloseTo(1_193, within(0.5));
    }

    @Test
    void onlyAWindowOfTimeHasALengthWithoutHashrate() {
        assertThat(days(WindowLength.ofBlocks(BigDecimal.ONE), 0)).isNull();
        assertThat(days(WindowLength.of(Duration.ofHours(6)), 0)).isEqualTo(0.25);
    }
}
