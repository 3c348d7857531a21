package io.otedama.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class StrikeCounterTest {
    private static final long DECAY_NS = 1000;

    private final StrikeCounter counter = new StrikeCounter(3, 5, DECAY_NS, 0);

    @Test
    void verdictsChangeExactlyAtTheThresholds() {
        assertThat(counter.strike(0)).isEqualTo(StrikeVerdict.NONE);
        assertThat(counter.strike(0)).isEqualTo(StrikeVerdict.NONE);
        assertThat(counter.strike(0)).isEqualTo(StrikeVerdict.WARN);
        assertThat(counter.strike(0)).isEqualTo(StrikeVerdict.WARN);
        assertThat(counter.strike(0)).isEqualTo(StrikeVerdict.CLOSE);
        assertThat(counter.strikes(0)).isEqualTo(5);
    }

    @Test
    void oneStrikeExpiresPerPeriod() {
        counter.strike(4, 0);
        assertThat(counter.strikes(DECAY_NS - 1)).isEqualTo(4);
        assertThat(counter.strikes(DECAY_NS)).isEqualTo(3);
        assertThat(counter.verdict(2 * DECAY_NS - 1)).isEqualTo(StrikeVerdict.WARN);
        assertThat(counter.verdict(2 * DECAY_NS)).isEqualTo(StrikeVerdict.NONE);
        assertThat(counter.strikes(100 * DECAY_NS)).isZero();
    }

    @Test
    void strikesSlowerThanDecayNeverCloseConnection() {
        for (int i = 0; i < 100_000; i++) {
            assertThat(counter.strike(i * DECAY_NS)).isEqualTo(StrikeVerdict.NONE);
        }
    }

    @Test
    void strikeCountIsCappedSoRecoveryTimeIsBounded() {
        assertThat(counter.strike(Integer.MAX_VALUE, 0)).isEqualTo(StrikeVerdict.CLOSE);
        assertThat(counter.strikes(0)).isEqualTo(5);
        assertThat(counter.verdict(5 * DECAY_NS)).isEqualTo(StrikeVerdict.NONE);
        assertThat(counter.strikes(5 * DECAY_NS)).isZero();
    }

    @Test
    void clockMovingBackwardsCountsAsNoElapsedTime() {
        counter.strike(5, 1_000_000);
        assertThat(counter.strikes(0)).isEqualTo(5);
        assertThat(counter.strikes(DECAY_NS)).isEqualTo(4);
    }

    @Test
    void negativeAmountsAreIgnored() {
        counter.strike(2, 0);
        counter.strike(-2, 0);
        assertThat(counter.strikes(0)).isEqualTo(2);
    }

    @Test
    void warnAndCloseThresholdsMayBeEqual() {
        assertThat(new StrikeCounter(1, 1, 1, 0).strike(0)).isEqualTo(StrikeVerdict.CLOSE);
    }

    @Test
    void rejectsLimitsOutOfRange() {
        assertRejected(0, 5, DECAY_NS);
        assertRejected(6, 5, DECAY_NS);
        assertRejected(3, 5, 0);
        assertRejected(3, 5, Long.MAX_VALUE / 5);
    }

    private static void assertRejected(int warnAt, int closeAt, long forgetNs) {
        assertThatThrownBy(() -> new StrikeCounter(warnAt, closeAt, forgetNs, 0))
                .isInstanceOf(IllegalArgumentException.class);
    }
}
