package io.otedama.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.otedama.gateway.view.HistoryViews;
import io.otedama.gateway.view.PoolSource;
import io.otedama.spi.StoredWork;
import io.otedama.testkit.VirtualClock;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class HistoryViewsTest {
    private final RigPool pool = RigPool.shared();

    @Test
    void incompleteBucketIsAveragedOverTheElapsedTime() {
        long now = System.currentTimeMillis();
        long bucketStart = pool.store
                .work(RigPool.ALICE, now - HistoryViews.DEFAULT_MILLIS, now + 1)
                .get(0)
                .bucketMillis();
        VirtualClock clock = new VirtualClock(bucketStart / 1_000);
        HistoryViews history = new HistoryViews(PoolSource.of(pool.pool), clock);
        double afterSeconds = rate(history, bucketStart);
        clock.advance(Duration.ofMinutes(2));
        double afterMinutes = rate(history, bucketStart);
        clock.advance(Duration.ofHours(1));
        double whole = rate(history, bucketStart);
        assertThat(whole).isPositive();
        assertThat(afterMinutes).isCloseTo(whole * 5 / 2, withinPercentage(0.001));
        assertThat(afterSeconds).as("never of less than a minute").isCloseTo(whole * 5, withinPercentage(0.001));
    }

    private double rate(HistoryViews history, long bucketStart) {
        return history.ofAccount(pool.store, RigPool.ALICE, bucketStart, bucketStart + StoredWork.BUCKET_MILLIS)
                .items()
                .get(0)
                .hashrate();
    }
}
