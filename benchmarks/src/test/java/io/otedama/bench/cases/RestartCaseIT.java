package io.otedama.bench.cases;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.testkit.Tags;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

@Tag(Tags.BENCHMARK)
class RestartCaseIT {
    @TempDir
    Path directory;

    @Test
    void allThreeStartsAreMeasured() throws Exception {
        Map<String, Object> numbers = CommandLine.populateCommand(
                        new RestartCase(), "--shares=3000", "--heap=256m", "--directory=" + directory)
                .run()
                .numbers();
        assertThat(numbers).containsEntry("withoutSnapshotsCreditedShares", 3_001L);
        assertThat((long) numbers.get("withoutSnapshotsFirstShareMillis")).isPositive();
        assertThat((long) numbers.get("fromSnapshotFirstShareMillis")).isPositive();
    }
}
