package io.otedama.storage.journal;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.storage.journal.FileJournal.BackgroundForce;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class BackgroundForceTest {
    @Test
    void itGoesOnAfterAnError() throws InterruptedException {
        CountDownLatch calls = new CountDownLatch(2);
        try (BackgroundForce force = new BackgroundForce(Duration.ofMillis(1), () -> {
            calls.countDown();
            throw new AssertionError("for a moment");
        })) {
            force.start();
            assertThat(calls.await(60, TimeUnit.SECONDS)).isTrue();
        }
    }
}
