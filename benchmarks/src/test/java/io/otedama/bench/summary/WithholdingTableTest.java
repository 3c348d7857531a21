package io.otedama.bench.summary;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** The documentation's figures for attack detection must match {@code benchmarks/results/withholding.json}. */
class WithholdingTableTest {
    private static final Path ROOT = root();

    private static Path root() {
        Path directory = Path.of("").toAbsolutePath();
        while (!Files.exists(directory.resolve("mvnw"))) {
            directory = directory.getParent();
        }
        return directory;
    }

    @Test
    void publishedTablesMatchResultFile() throws IOException {
        Results results = new Results(ROOT.resolve("benchmarks/results"));

        assertThat(Files.readString(ROOT.resolve("benchmarks/README.md")))
                .as("run: java -jar benchmarks/target/otedama-bench.jar summary benchmarks/results")
                .contains(Tables.power(results.get("withholding")))
                .contains(Tables.falseAlarms(results.get("withholding")))
                .contains(Tables.honest(results.get("withholding")));
        assertThat(Tables.power(results.get("withholding")).lines()).hasSize(6);
        assertThat(results.get("withholding").text("parameters/seed")).isEqualTo("2011");
    }

    @Test
    void measuredRatesMeetPromisedBounds() {
        Results results = new Results(ROOT.resolve("benchmarks/results"));
        double promised = results.get("withholding").number("promisedBetweenFalseAlarms");
        assertThat(results.get("withholding").number("honest/expectedBlocksBetween"))
                .isGreaterThan(promised);
        assertThat(results.get("withholding").number("wald/honestFoundGuiltyPercent"))
                .isLessThan(1.3);
        assertThat(results.get("withholding").number("wald/withheld50FoundGuiltyPercent"))
                .isGreaterThan(98.7);
    }
}
