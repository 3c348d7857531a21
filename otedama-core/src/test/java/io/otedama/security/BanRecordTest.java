package io.otedama.security;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class BanRecordTest {
    private static final long NOW = 1_700_000_000_000L;

    private static BanRecord ban(Duration clockError, Duration length) {
        long since = NOW + clockError.toMillis();
        return new BanRecord(
                new Subject(AddressRange.parse("192.0.2.1"), null), since, since + length.toMillis(), 1, "");
    }

    @Test
    void aClockThatWasAheadDoesNotTurnAShortBanIntoALongOne() {
        assertThat(ban(Duration.ofDays(365), Duration.ofMinutes(10)).isActive(NOW))
                .isFalse();
    }

    @Test
    void aBanSurvivesAClockErrorThatIsSmallOrShorterThanItself() {
        assertThat(ban(Duration.ofMinutes(30), Duration.ofMinutes(10)).isActive(NOW))
                .isTrue();
        assertThat(ban(Duration.ofDays(365), Duration.ofDays(3_000)).isActive(NOW))
                .isTrue();
    }
}
