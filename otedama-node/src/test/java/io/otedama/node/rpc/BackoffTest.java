package io.otedama.node.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class BackoffTest {
    @Test
    @SuppressWarnings("deprecation")
    void legacyConstructorStillWorks() {
        Backoff backoff = new Backoff(Duration.ofMillis(100), Duration.ofMillis(150), new SplittableRandom(7));
        assertThat(backoff.failed()).isBetween(50_000_000L, 100_000_000L);
        assertThat(backoff.failed()).isBetween(75_000_000L, 150_000_000L);
        backoff.succeeded();
        assertThat(backoff.failed()).isLessThanOrEqualTo(100_000_000L);
    }
}
