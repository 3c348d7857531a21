package io.otedama.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(300)
class StoreProgressTest {
    private static final long DAY_MS = TimeUnit.DAYS.toMillis(1);

    private final StoreProgress progress = new StoreProgress();

    @ParameterizedTest
    @CsvSource({"applied, 7", "failed, 6", "stopped, 6"})
    void aReaderWakesTheFollowerAndWaitsForTheOutcome(String outcome, long seen) throws Exception {
        FutureTask<Long> reader = new FutureTask<>(() -> {
            progress.await(7, DAY_MS);
            return progress.applied();
        });
        new Thread(reader).start();

        assertThat(progress.pause(DAY_MS, DAY_MS)).isTrue();
        progress.onApplied(6);
        assertThat(progress.isAwaited()).isTrue();
        switch (outcome) {
            case "applied" -> progress.onApplied(7);
            case "failed" -> progress.onAttempt(false);
            default -> progress.stop();
        }

        assertThat(reader.get()).isEqualTo(seen);
    }

    @Test
    void aRecordShortensAnIdlePause() throws Exception {
        FutureTask<Boolean> pause = new FutureTask<>(() -> progress.pause(1, DAY_MS));
        Thread follower = new Thread(pause);
        follower.start();
        await().until(() -> follower.getState() == Thread.State.TIMED_WAITING);

        progress.onRecord(7);

        assertThat(pause.get()).isTrue();
    }

    @Test
    void theFollowerPollsUntilItMayReadTheRecord() throws Exception {
        progress.onRecord(7);
        progress.beforeAttempt(6);
        assertThat(progress.pause(1, DAY_MS)).isTrue();

        progress.beforeAttempt(7);
        assertThat(progress.pause(DAY_MS, 1)).isTrue();
    }

    @Test
    void onlyAnUnfinishedAttemptCanStall() {
        assertThat(progress.isStalled(0)).isFalse();

        progress.beforeAttempt(Long.MAX_VALUE);
        assertThat(progress.isStalled(0)).isTrue();
        assertThat(progress.isStalled(DAY_MS)).isFalse();

        progress.onAttempt(true);
        assertThat(progress.isStalled(0)).isFalse();
    }

    @Test
    void aHungStoreDelaysOnlyOneReader() throws Exception {
        progress.await(7, 1);
        progress.await(8, DAY_MS);
        assertThat(progress.isOverdue()).isTrue();

        progress.onApplied(7);

        assertThat(progress.isOverdue()).isFalse();
        assertThat(progress.isWorthAwaiting(8)).isTrue();
    }
}
