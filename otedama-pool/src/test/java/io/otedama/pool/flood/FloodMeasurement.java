package io.otedama.pool.flood;

import io.otedama.chain.SeededRandom;
import io.otedama.pool.flood.FloodedPool.Setup;
import io.otedama.testkit.Tags;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Measures how long new work and the liveness probe take while strangers ask for forty times the memory budget. */
@Tag(Tags.MANUAL)
class FloodMeasurement {
    @ParameterizedTest
    @EnumSource(names = {"PLAIN", "ENCRYPTED"})
    void newWorkAndLivenessUnderAFlood(Setup setup, @TempDir Path directory) throws Exception {
        FloodRun run = FloodRun.of(setup, 20, SeededRandom.forTest(FloodMeasurement.class), directory);

        System.out.println(setup + ": new work " + summary(run.newWorkNs) + "; /health/live " + summary(run.probeNs));
    }

    private static String summary(Collection<Long> nanos) {
        List<Long> sorted = nanos.stream().sorted().toList();
        return String.format(
                Locale.ROOT,
                "median %.0f ms, worst %.0f ms of %d",
                sorted.get(sorted.size() / 2) / 1e6,
                sorted.get(sorted.size() - 1) / 1e6,
                sorted.size());
    }
}
