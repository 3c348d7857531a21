package io.otedama.gateway.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.WorkerSnapshot;
import io.otedama.metrics.BestShares;
import io.otedama.metrics.HashrateSnapshot;
import io.otedama.metrics.WorkerActivity;
import io.otedama.metrics.WorkerCondition;
import io.otedama.metrics.WorkerCondition.State;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The API's fields follow the pool's judgement, which the core's {@code WorkerTrackTest} tests. */
class HashrateDropTest {
    private static final long HOUR = 3_600_000;

    @Test
    void anUnderperformingWorkerHasADropAlsoDuringAPause() {
        assertThat(HashrateDrop.of(worker(true, State.UNDERPERFORMING), HOUR)).isEqualTo(new HashrateDrop(33.3, 300));
        assertThat(HashrateDrop.of(worker(false, State.UNDERPERFORMING), HOUR)).isNotNull();
        assertThat(HashrateDrop.of(worker(true, State.MINING), HOUR)).isNull();
    }

    @ParameterizedTest
    @CsvSource({
        "true, MINING, ONLINE",
        "true, OFFLINE, IDLE",
        "true, UNKNOWN, IDLE",
        "true, STOPPED, IDLE",
        "false, OFFLINE, OFFLINE",
        "false, EXCUSED, WAITING",
        "false, DISMISSED, RETIRED"
    })
    void statusAfterMonthsWithoutAShare(boolean connected, State state, WorkerStatus status) {
        assertThat(WorkerStatus.of(worker(connected, state), 2_000 * HOUR)).isEqualTo(status);
    }

    private static WorkerSnapshot worker(boolean connected, State state) {
        WorkerActivity activity = new WorkerActivity("", 1, 0, null, 0, "", new WorkerCondition(state, 1, 300, 200));
        return new WorkerSnapshot(
                1,
                "a.rig",
                "a",
                connected,
                null,
                null,
                1_000,
                0,
                1,
                new HashrateSnapshot(0, 0, 0, 0),
                BestShares.NONE,
                activity);
    }
}
