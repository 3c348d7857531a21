package io.otedama.bench.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.bench.load.LoadLoop.SendSchedule;
import org.junit.jupiter.api.Test;

class DueTimesTest {
    private static final long NANOS_PER_MILLI = 1_000_000;

    private final SendSchedule due = new SendSchedule();
    private final Tally tally = new Tally();

    @Test
    void unsentSharesAreRecordedOnceWithTheirWaitTime() {
        due.start(0, 10 * NANOS_PER_MILLI);
        assertThat(due.take()).isZero();
        due.settle(35 * NANOS_PER_MILLI, tally);
        assertThat(tally.latency.getTotalCount()).isEqualTo(3); // due at 10, 20 and 30 ms
        assertThat(tally.latency.getMaxValue()).isBetween(24 * NANOS_PER_MILLI, 26 * NANOS_PER_MILLI);
        assertThat(due.take()).isEqualTo(35 * NANOS_PER_MILLI);
        due.settle(35 * NANOS_PER_MILLI, tally);
        assertThat(tally.latency.getTotalCount()).isEqualTo(3);
    }

    @Test
    void longStallAtHighRateIsCountedInFull() {
        due.start(0, 100);
        due.settle(1_000 * NANOS_PER_MILLI - 1, tally);
        assertThat(tally.latency.getTotalCount()).isEqualTo(10_000_000);
        assertThat(tally.latency.getMean()).isBetween(499.0 * NANOS_PER_MILLI, 501.0 * NANOS_PER_MILLI);
    }
}
