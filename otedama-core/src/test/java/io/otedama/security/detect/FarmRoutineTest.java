package io.otedama.security.detect;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that the detectors take none of a farm's routines for an attack. */
class FarmRoutineTest {
    private static final int HOUR = 3_600;

    private final AttackDetectors detectors = new AttackDetectors(DetectionConfig.DEFAULT);
    private final List<String> alarms = new ArrayList<>();
    private long nowMillis;
    private long shares;
    private double work;

    private void run(int seconds, int asics, int sharesPerSample) {
        for (int i = 0; i < seconds; i += 10) {
            nowMillis += 10_000;
            shares += sharesPerSample;
            work += asics * 1e15;
            WorkerSample sample =
                    new WorkerSample("acme.hall", "acme", Math.max(1, asics), shares, work, 0, 0, 0, 0, 0, 0, 0, true);
            detectors.sample(nowMillis, List.of(sample).iterator(), alarm -> alarms.add(alarm.kind()));
        }
    }

    private void run(int seconds, int asics) {
        run(seconds, asics, 2 * asics);
    }

    @Test
    void aSharedLoginReturnsFromPartialCurtailmentButNewHashrateIsStillAJump() {
        for (int day = 0; day < 3; day++) {
            run(8 * HOUR, 40);
            run((day == 1 ? 64 : 16) * HOUR, 1);
        }
        run(8 * HOUR, 40);
        assertThat(alarms).isEmpty();
        run(HOUR, 400);
        assertThat(alarms).contains("HASHRATE_JUMP");
    }

    @Test
    void aRestartLoopIsRepaired() {
        run(8 * HOUR, 10);
        for (int restart = 0; restart < 200; restart++) {
            run(60, 10);
            run(540, 0);
        }
        run(2 * HOUR, 10);
        assertThat(alarms).isEmpty();
    }

    @Test
    void aMinerWakesAtTheDifficultyToWhichVardiffHasFallenButMustNotStayThere() {
        run(HOUR, 1);
        run(12 * HOUR, 0);
        run(10, 1, 6_000);
        run(HOUR, 1);
        assertThat(alarms).isEmpty();
        run(HOUR, 0);
        run(40, 1, 6_000);
        assertThat(alarms).contains("SHARE_FLOOD");
    }
}
