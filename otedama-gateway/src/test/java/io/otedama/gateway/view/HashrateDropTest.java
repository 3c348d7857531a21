package io.otedama.gateway.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.WorkerSnapshot;
import io.otedama.chain.Difficulty;
import io.otedama.metrics.HashrateEstimate;
import io.otedama.metrics.HashrateSnapshot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Feeds the pool's own estimator with shares that arrive at random, as real ones do. */
class HashrateDropTest {
    private static final long HASHES_PER_SHARE = 1L << 40;

    /** The seed is fixed, because the tests assert outcomes that are only very likely. */
    private final RandomGenerator random = new SplittableRandom(1);

    private final HashrateEstimate estimate = new HashrateEstimate();
    private long nowMillis;

    /** Mines at a constant rate, and returns the worker's drop after each minute. */
    private List<Optional<HashrateDrop>> mine(double sharesPerMinute, Duration duration) {
        List<Optional<HashrateDrop>> readings = new ArrayList<>();
        double meanGapMillis = 60_000 / sharesPerMinute;
        double nextShare = nowMillis + random.nextExponential() * meanGapMillis;
        for (long minute = 0; minute < duration.toMinutes(); minute++) {
            nowMillis += 60_000;
            for (; nextShare < nowMillis; nextShare += random.nextExponential() * meanGapMillis) {
                estimate.add((long) nextShare, 0, HASHES_PER_SHARE);
            }
            readings.add(Optional.ofNullable(HashrateDrop.of(estimate.snapshot(nowMillis), HASHES_PER_SHARE)));
        }
        return readings;
    }

    @ParameterizedTest
    @ValueSource(doubles = {0.1, 1, 4, 12, 60})
    void steadyWorkerIsNeverMarked(double sharesPerMinute) {
        assertThat(mine(sharesPerMinute, Duration.ofDays(7))).allMatch(Optional::isEmpty);
    }

    @Test
    void lossOfOneHashboardInThreeIsMarkedUntilItIsRepaired() {
        mine(12, Duration.ofDays(3));

        assertThat(mine(8, Duration.ofHours(4))).anyMatch(Optional::isPresent);
        mine(12, Duration.ofHours(3));
        assertThat(mine(12, Duration.ofHours(1))).allMatch(Optional::isEmpty);
    }

    @Test
    void lossOfTwoHashboardsShowsBeforeTheHourlyAverageHasFallen() {
        mine(12, Duration.ofDays(3));

        assertThat(mine(4, Duration.ofMinutes(15))).anyMatch(Optional::isPresent);
    }

    @Test
    void onlyAnOnlineWorkerWithEnoughSharesIsMarked() {
        double usual = 0x1p32 / 5; // A share of difficulty 1 every five seconds.

        assertThat(HashrateDrop.of(worker(true, 1, usual), 1, 1)).isEqualTo(new HashrateDrop(50, usual));
        assertThat(HashrateDrop.of(worker(true, 100, usual), 1, 1)).isNull();
        assertThat(HashrateDrop.of(worker(false, 1, usual), 1, 1)).isNull();
    }

    private static WorkerSnapshot worker(boolean connected, long difficulty, double usual) {
        HashrateSnapshot halved = new HashrateSnapshot(usual / 2, usual / 2, usual / 2, usual);
        return new WorkerSnapshot(1, "a.rig", "a", connected, Difficulty.of(difficulty), null, 1_000, 0, 1, halved);
    }
}
