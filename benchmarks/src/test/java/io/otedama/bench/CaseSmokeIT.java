package io.otedama.bench;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.otedama.testkit.Tags;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs each benchmark case that has no test of its own at its smallest size, so that none breaks unnoticed. It does not
 * measure speed.
 */
@Timeout(300)
@Tag(Tags.BENCHMARK)
class CaseSmokeIT {
    @TempDir
    private Path directory;

    @Test
    @Tag(Tags.LONG)
    void splitCaseProducesResult() throws Exception {
        caseProducesResult("split --miners 1000 --blocks 1 --warm-up 0", "maturingMaxMicros");
    }

    @ParameterizedTest
    @CsvSource({
        "relay --blocks 2 --warm-up 1 --transactions 50, foundToFirstByteP99Micros",
        "names --names 1000, poolBytesPerName",
        "allocation --seconds 1, poolBytesPerShare",
        "region-intake --workers 100 --servers 2 --shares 100, creditedShares",
        "region-intake --workers 100 --servers 2 --shares 100 --store, storeLagRecords",
        "region-export --connections 2 --rate 100 --seconds 1 --warm-up 0, exportPercent"
    })
    void caseProducesResult(String command, String number) throws Exception {
        Path file = directory.resolve("result.json");
        assertThat(BenchMain.execute((command + " --json " + file).split(" ", -1)))
                .isZero();
        JsonNode result = new ObjectMapper().readTree(file.toFile());
        assertThat(result.path("numbers").path(number).isNumber()).isTrue();
        assertThat(result.path("machine").path("cores").asInt()).isPositive();
        assertThat(result.path("name").asText()).isEqualTo(command.split(" ", 2)[0]);
    }
}
