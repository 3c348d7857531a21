package io.otedama.job;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JobPacingTest {
    private final JobPacing pacing = new JobPacing(new FollowerConfig(Duration.ofSeconds(30)));

    @ParameterizedTest
    @CsvSource({"0,30", "127,30", "191,30", "192,60", "239,60", "240,1800", "255,1800"})
    void rule05_refreshIntervalGrowsWithJobCount(int jobs, int refreshSeconds) {
        long refresh = TimeUnit.SECONDS.toNanos(refreshSeconds);
        assertThat(pacing.isRefreshDue(refresh - 1, jobs)).isFalse();
        assertThat(pacing.isRefreshDue(refresh, jobs)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"0,1", "63,1", "64,5", "127,5"})
    void rule05_halfOfTheJobsMayBeForDifficultyChanges(int jobs, int redifficultySeconds) {
        long redifficulty = TimeUnit.SECONDS.toNanos(redifficultySeconds);
        assertThat(pacing.isDifficultyJobDue(redifficulty - 1, jobs)).isFalse();
        assertThat(pacing.isDifficultyJobDue(redifficulty, jobs)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"0,1", "127,1", "128,5", "191,5", "192,30", "239,30"})
    void mergedBlockDelayGrowsWithJobCount(int jobs, int seconds) {
        long due = TimeUnit.SECONDS.toNanos(seconds);
        assertThat(pacing.isMergedJobDue(due - 1, jobs)).isFalse();
        assertThat(pacing.isMergedJobDue(due, jobs)).isTrue();
        assertThat(pacing.isMergedJobDue(Long.MAX_VALUE, 240)).isFalse();
    }

    @Test
    void rule05_secondHalfOfJobsIsReservedForRefreshes() {
        assertThat(pacing.isDifficultyJobDue(Long.MAX_VALUE, 128)).isFalse();
        assertThat(pacing.isRefreshDue(Long.MAX_VALUE, 255)).isTrue();
        assertThat(pacing.isRefreshDue(Long.MAX_VALUE, 256)).isFalse();
    }

    /** A miner that constantly needs a new difficulty must not use up the jobs that others need for refreshes. */
    @Test
    void rule05_endlessDifficultyChangesDoNotStarveRefreshes() {
        long step = TimeUnit.MILLISECONDS.toNanos(200);
        long end = TimeUnit.MINUTES.toNanos(80);
        int jobs = 1;
        long lastJob = 0;
        long lastRefresh = 0;
        for (long now = 0; now < end; now += step) {
            if (pacing.isRefreshDue(now - lastRefresh, jobs)) {
                lastRefresh = now;
                lastJob = now;
                jobs++;
            } else if (pacing.isDifficultyJobDue(now - lastJob, jobs)) {
                lastJob = now;
                jobs++;
            }
            assertThat(now - lastRefresh).as("%d jobs", jobs).isLessThanOrEqualTo(TimeUnit.MINUTES.toNanos(1));
        }
    }
}
