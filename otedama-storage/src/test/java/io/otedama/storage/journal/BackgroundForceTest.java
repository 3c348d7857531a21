package io.otedama.storage.journal;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class BackgroundForceTest {
    @Test
    void periodicTaskKeepsRunningAfterError() throws InterruptedException {
        CountDownLatch calls = new CountDownLatch(2);
        ScheduledExecutorService force = FileJournal.schedulePeriodicForce(Duration.ofMillis(1), () -> {
            calls.countDown();
            throw new AssertionError("for a moment");
        });
        try {
            assertThat(calls.await(60, TimeUnit.SECONDS)).isTrue();
        } finally {
            force.shutdownNow();
        }
    }
}
