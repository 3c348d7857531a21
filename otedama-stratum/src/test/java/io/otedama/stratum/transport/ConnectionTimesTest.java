package io.otedama.stratum.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.stratum.transport.ConnectionTimeouts.Timeout;
import org.junit.jupiter.api.Test;

class ConnectionTimesTest {
    private static final long SECOND = 1_000_000_000L;

    private final ConnectionTimeouts times = new ConnectionTimeouts(
            StratumLimits.builder()
                    .handshakeMillis(5_000)
                    .idleMillis(20_000)
                    .messageMillis(2_000)
                    .build(),
            0);

    private Timeout late(long nowNs, boolean midMessage) {
        return times.check(nowNs, true, true, midMessage);
    }

    @Test
    void handshakeTimesOutDespiteIncomingBytes() {
        times.onBytes(5 * SECOND - 1);
        assertThat(times.check(5 * SECOND - 1, false, false, false)).isEqualTo(Timeout.NO);
        assertThat(times.check(5 * SECOND, false, false, false)).isEqualTo(Timeout.SILENT);
        assertThat(times.check(5 * SECOND, true, false, false)).isEqualTo(Timeout.NO);
    }

    @Test
    void connectionAllowedToIdleNeverTimesOut() {
        times.onBytes(SECOND);
        assertThat(times.check(21 * SECOND, true, false, false)).isEqualTo(Timeout.SILENT);
        assertThat(times.check(21 * SECOND, true, true, false)).isEqualTo(Timeout.NO);
    }

    @Test
    void incompleteMessageTimesOutExactlyAtLimit() {
        assertThat(late(0, false)).isEqualTo(Timeout.NO);
        assertThat(late(2 * SECOND - 1, true)).isEqualTo(Timeout.NO);
        assertThat(late(2 * SECOND, true)).isEqualTo(Timeout.SLOW_MESSAGE);
    }

    @Test
    void messageTimeoutRestartsForEachMessage() {
        for (int second = 2; second < 20; second += 2) {
            times.onMessage();
            assertThat(late(second * SECOND, true)).isEqualTo(Timeout.NO);
        }
        assertThat(late(20 * SECOND, true)).isEqualTo(Timeout.SLOW_MESSAGE);
    }

    @Test
    void idleTimeDoesNotCountTowardsMessageTimeout() {
        for (int second = 2; second < 20; second += 2) {
            assertThat(late(second * SECOND, false)).isEqualTo(Timeout.NO);
        }
        assertThat(late(19 * SECOND, true)).isEqualTo(Timeout.NO);
    }
}
