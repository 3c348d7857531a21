package io.otedama.security;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class RecentWorkersTest {
    private final RecentWorkers recent = new RecentWorkers(1_000);

    @Test
    void workerIsCountedOnceUntilEndOfNextPeriod() {
        long first = recent.markSeen(RecentWorkers.NEVER, 5_100);
        first = recent.markSeen(first, 5_200);
        long second = recent.markSeen(RecentWorkers.NEVER, 5_900);
        assertThat(recent.count(5_999)).isEqualTo(2);
        second = recent.markSeen(second, 6_100);
        assertThat(recent.count(6_999)).isEqualTo(2);
        assertThat(recent.count(7_000)).isEqualTo(1);
        recent.markSeen(first, 7_100);
        assertThat(recent.count(7_100)).isEqualTo(2);
        recent.remove(second);
        assertThat(recent.count(7_100)).isEqualTo(1);
        assertThat(recent.count(60_000)).isZero();
    }

    @Test
    void clockMovingBackwardsLosesNoWorkers() {
        long worker = recent.markSeen(RecentWorkers.NEVER, 5_000);
        worker = recent.markSeen(worker, 2_000);
        assertThat(recent.count(2_000)).isEqualTo(1);
        recent.remove(worker);
        recent.remove(RecentWorkers.NEVER);
        assertThat(recent.count(5_000)).isZero();
    }

    @Test
    void evictedWorkerNoLongerAffectsItsAddress() {
        GuardConfig config = GuardConfig.defaults();
        AddressEntry address = new AddressEntry(new Source(false, 1), config, 0);
        for (int i = 0; i < 3; i++) {
            WorkerEntry worker = new WorkerEntry(new WorkerEntry.Key(address.source, "w" + i), address, config, 0, 0);
            for (int j = 0; j < 40; j++) {
                worker.penalize(Misbehaviour.DUPLICATE_SHARE, 0, true, false);
            }
            worker.onEvicted();
            for (int j = 0; j < 40; j++) {
                assertThat(address.penalizeWorker(Misbehaviour.DUPLICATE_SHARE, 0))
                        .isFalse();
            }
        }
        assertThat(address.priority(0, Duration.ofDays(1).toMillis())).isZero();
    }
}
