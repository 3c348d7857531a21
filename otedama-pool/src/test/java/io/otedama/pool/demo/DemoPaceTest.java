package io.otedama.pool.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.pow.Sha256dProofOfWork;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class DemoPaceTest {
    private final MiningGate gate = new MiningGate(new Sha256dProofOfWork());
    private long nowNs;
    private final DemoPace pace = new DemoPace(gate, 2_400, () -> nowNs);

    /** Returns the height after {@code seconds} on a host that mines {@code speedup} times too fast. */
    private double mine(double height, int seconds, double speedup) {
        double now = height;
        for (int half = 0; half < 2 * seconds; half++) {
            nowNs += TimeUnit.MILLISECONDS.toNanos(500);
            now += 500 / 2_400.0 * speedup / gate.slowdown();
            pace.update((int) now);
        }
        return now;
    }

    @Test
    void paceAdaptsWhenHostSpeedChanges() {
        double settled = mine(0, 60, 7);
        double later = mine(settled, 240, 7);
        // The target is 100 blocks; without throttling there would be 700.
        assertThat(later - settled).isBetween(50.0, 200.0);
        double busy = mine(later, 120, 1);
        assertThat(mine(busy, 240, 1) - busy).isBetween(50.0, 200.0);
    }

    @Test
    void correctPaceIsNotThrottled() {
        mine(0, 600, 1);
        assertThat(gate.slowdown()).isEqualTo(1);
    }
}
