package io.otedama.bench.cases;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.bench.run.BenchResult;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class BlockCaseTest {
    @TempDir
    Path directory;

    @Test
    void everyBlockIsMeasured() throws Exception {
        BenchResult result = CommandLine.populateCommand(
                        new BlockCase(),
                        "--transactions=200",
                        "--blocks=5",
                        "--warm-up=2",
                        "--rest=1",
                        "--directory=" + directory)
                .run();
        List<String> keys = new ArrayList<>(List.of("firstBlockMicros"));
        for (String what : List.of("submitToFirstByte", "writtenToFirstByte", "bare")) {
            List.of("Min", "P50", "P99", "Max").forEach(value -> keys.add(what + value + "Micros"));
        }
        assertThat(result.numbers()).containsOnlyKeys(keys.toArray(String[]::new));
        assertThat((double) result.numbers().get("submitToFirstByteP50Micros")).isPositive();
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void percentilesUseNearestRank() {
        Latencies latencies = new Latencies();
        for (int i = 100; i > 0; i--) {
            latencies.add(i * 1_000L);
        }
        assertThat(latencies.micros(0.5)).isEqualTo(50);
        assertThat(latencies.micros(0.99)).isEqualTo(99);
        assertThat(latencies.micros(1)).isEqualTo(100);
    }
}
