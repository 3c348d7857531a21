package io.otedama.bench.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FanoutLogTest {
    @Test
    void waveSpansFirstToLastConnectionAcrossLoops() {
        FanoutLog one = new FanoutLog();
        FanoutLog two = new FanoutLog();
        one.recordArrival("a", 1_000);
        two.recordArrival("a", 900);
        one.recordArrival("a", 5_000);
        two.recordArrival("b", 9_000);

        Map<String, FanoutLog.Broadcast> waves = FanoutLog.merge(List.of(one.broadcasts(), two.broadcasts()), 1);

        assertThat(waves)
                .containsExactly(
                        Map.entry("a", new FanoutLog.Broadcast(900, 5_000, 3)),
                        Map.entry("b", new FanoutLog.Broadcast(9_000, 9_000, 1)));
        assertThat(waves.get("a").spreadNs()).isEqualTo(4_100);
    }

    @Test
    void waveWithTooFewConnectionsIsDropped() {
        FanoutLog log = new FanoutLog();
        log.recordArrival("a", 1);
        log.recordArrival("a", 2);
        log.recordArrival("b", 3);
        assertThat(FanoutLog.merge(List.of(log.broadcasts()), 2)).hasSize(1);
    }

    @Test
    void lateConnectionStillCountsForItsBlock() {
        FanoutLog log = new FanoutLog();
        log.recordArrival("a", 1);
        log.recordArrival("b", 5);
        log.recordArrival("a", 9);
        assertThat(FanoutLog.merge(List.of(log.broadcasts()), 1).values())
                .extracting(FanoutLog.Broadcast::spreadNs)
                .containsExactly(8L, 0L);
    }
}
