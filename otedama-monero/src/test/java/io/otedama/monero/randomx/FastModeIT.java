package io.otedama.monero.randomx;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.testkit.Tags;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Builds a real 2 GiB dataset, which takes about a minute, so it runs only with {@code -Plong-runs}. */
@Tag(Tags.LONG)
@Tag(Tags.DAEMON)
class FastModeIT {
    @Test
    void hashesAreTheSameWhileTheDatasetIsBuiltUsedAndDropped() {
        byte[] input = {1, 2, 3};
        try (RandomX randomX = new RandomX(RandomX.SYSTEM_LIBRARY, RandomX.Mode.FAST)) {
            RandomXSeed seed = randomX.use("01".repeat(32));
            assertThat(seed.isFast()).isFalse();
            byte[] light = seed.hash(input);

            await().atMost(Duration.ofMinutes(15)).until(seed::isFast);
            assertThat(seed.hash(input)).isEqualTo(light);

            randomX.use("02".repeat(32));
            await().until(() -> !seed.isFast());
            assertThat(seed.hash(input)).isEqualTo(light);
        }
    }
}
