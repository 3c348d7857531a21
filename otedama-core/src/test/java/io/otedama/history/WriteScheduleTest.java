package io.otedama.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WriteScheduleTest {
    private static final long START_NS = Long.MAX_VALUE - 1_000; // System.nanoTime() may wrap around.

    private final WriteSchedule schedule = new WriteSchedule(START_NS);

    private static long after(long millis) {
        return START_NS + TimeUnit.MILLISECONDS.toNanos(millis);
    }

    @ParameterizedTest
    @CsvSource({"0, 100", "1200, 200", "3000, 500", "86400000, 500"})
    void pollingSlowsDownAfterTheStart(long uptimeMillis, long pollMillis) {
        assertThat(schedule.pollMillis(after(uptimeMillis))).isEqualTo(pollMillis);
    }

    @Test
    void firstSharesAreWrittenPromptly() {
        assertThat(schedule.takeTurn(after(99))).isFalse();
        assertThat(schedule.takeTurn(after(100))).isTrue();
        assertThat(schedule.takeTurn(after(200))).isTrue();
    }

    @Test
    void anIdleFollowerSleepsUntilTheShareTotalsAreDue() {
        assertThat(schedule.takeTurn(after(3_600_000))).isTrue();
        assertThat(schedule.millisUntilTurn(after(3_603_000))).isEqualTo(7_000);
        assertThat(schedule.millisUntilTurn(after(3_620_000))).isEqualTo(WriteSchedule.MAX_POLL_MS);
    }

    @Test
    void laterSharesAreWrittenEveryTenSeconds() {
        assertThat(schedule.takeTurn(after(3_600_000))).isTrue();
        assertThat(schedule.takeTurn(after(3_609_999))).isFalse();
        assertThat(schedule.takeTurn(after(3_610_000))).isTrue();
        assertThat(schedule.takeTurn(after(3_610_500))).isFalse();
    }
}
