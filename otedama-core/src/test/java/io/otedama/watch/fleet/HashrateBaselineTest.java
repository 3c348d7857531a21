package io.otedama.watch.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HashrateBaselineTest {
    private static final int USUAL_SHARES = 120;

    private HashrateBaseline baseline = new HashrateBaseline();
    private long nowMillis = 1_700_000_000_000L;

    private void mineForAMinute(int shares, long pausedMs) {
        nowMillis += 60_000 + pausedMs;
        baseline.add(60_000, (double) pausedMs, shares, shares, 1, nowMillis);
    }

    private void mine(int minutes, int sharesPerMinute) {
        for (int minute = 0; minute < minutes; minute++) {
            mineForAMinute(sharesPerMinute, 0);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDropThatTurnsOutToBeALoopIsOneFault(boolean failsOver) {
        mine(120, USUAL_SHARES);
        mine(30, USUAL_SHARES * 2 / 3);
        long since = baseline.slowSinceMillis();
        assertThat(since).isPositive();
        if (failsOver) {
            double usual = baseline.hashrateToRecall();
            baseline = new HashrateBaseline();
            baseline.recall(usual, since);
            mine(90, USUAL_SHARES * 2 / 3);
        }

        for (int cycle = 0; cycle < 60; cycle++) {
            mineForAMinute(USUAL_SHARES, 30_000);
            assertThat(baseline.slowSinceMillis()).as("cycle %d", cycle).isEqualTo(since);
        }

        mine(40, USUAL_SHARES);
        assertThat(baseline.isSlow()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 5})
    void aRepairThatTakesAFewRestartsEndsTheFault(int restarts) {
        mine(120, USUAL_SHARES);
        mine(30, USUAL_SHARES * 2 / 3);

        for (int restart = 0; restart < restarts; restart++) {
            mineForAMinute(USUAL_SHARES, 30_000);
        }
        mine(40, USUAL_SHARES);

        assertThat(baseline.isSlow()).isFalse();
    }
}
