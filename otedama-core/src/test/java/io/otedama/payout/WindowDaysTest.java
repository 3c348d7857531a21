package io.otedama.payout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class WindowDaysTest {
    /** 50 PH/s at a difficulty of 1.5e14, as in the manual. */
    private static final double BLOCK_SECONDS = 1.5e14 * 0x1p32 / 50e15;

    @Test
    void defaultWindowsLastAsLongAsTheManualSays() {
        assertThat(PayoutTerms.of("pplns").windowLength().days(BLOCK_SECONDS)).isCloseTo(298, within(0.5));
        assertThat(PayoutTerms.of("tides").windowLength().days(BLOCK_SECONDS)).isCloseTo(1_193, within(0.5));
    }

    @Test
    void onlyAWindowOfTimeHasALengthWithoutHashrate() {
        assertThat(WindowLength.ofBlocks(2).days(null)).isNull();
        assertThat(WindowLength.of(Duration.ofHours(6)).days(null)).isEqualTo(0.25);
    }
}
