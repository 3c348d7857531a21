package io.otedama.bench.summary;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The published numbers must be exactly those of the files in {@code benchmarks/results}. */
class PublishedResultsTest {
    private static final Path ROOT = root();
    private static final Path PAGE = ROOT.resolve("docs/project/performance.md");
    private static final Path APPENDIX = ROOT.resolve("docs/appendix/measurements.md");
    private static final Path PROFILES = ROOT.resolve("benchmarks/PROFILES.md");

    private static Path root() {
        Path directory = Path.of("").toAbsolutePath();
        while (!Files.exists(directory.resolve("mvnw"))) {
            directory = directory.getParent();
        }
        return directory;
    }

    @Test
    void publishedTablesMatchResultFiles() throws IOException {
        Results results = new Results(ROOT.resolve("benchmarks/results"));
        String table = new Summary(results).markdown();
        String pages = Files.readString(PAGE) + Files.readString(APPENDIX) + Files.readString(PROFILES);
        // The pages group the summary's rows by topic, and omit those that repeat a measurement.
        assertThat(pages.lines().filter(line -> line.matches("\\|.*\\| `\\w+` \\|")))
                .as("run: java -jar benchmarks/target/otedama-bench.jar summary benchmarks/results")
                .hasSizeGreaterThan(25)
                .doesNotHaveDuplicates()
                .isSubsetOf(table.lines().toList());
        assertThat(pages)
                .as("run: java -jar benchmarks/target/otedama-bench.jar summary benchmarks/results")
                .contains(EverydayTables.loads(results).orElseThrow())
                .contains(PeerTable.of(results).orElseThrow())
                .contains(EverydayTables.starts(results).orElseThrow())
                .contains(Tables.bandwidth(results.get("bandwidth")))
                .contains(Tables.upstream(results.get("upstream")))
                .contains(Tables.drill(results.get("drill")))
                .contains(Tables.replica(results))
                .contains(GrowthTable.SIZES.of(results).orElseThrow())
                .contains(GrowthTable.COMMANDS.of(results).orElseThrow())
                .contains(GrowthTable.BACKUP.of(results).orElseThrow())
                .contains(RegressionTable.of(results).orElseThrow());
    }

    @Test
    void allTimingsComeFromOneHostAndFromTheCommitThatThePageNames() throws IOException {
        Results results = new Results(ROOT.resolve("benchmarks/results"));
        Results.Result first = results.get("load-50x1-otedama");
        List<Results.Result> timings = results.names().stream()
                .filter(name -> !name.equals("withholding")) // a simulation, which gives the same result on any host
                .map(results::get)
                .filter(result -> result.json().has("machine"))
                .toList();

        assertThat(timings).hasSizeGreaterThan(50).allSatisfy(result -> {
            assertThat(result.text("commit")).isEqualTo(first.text("commit"));
            assertThat(result.json().get("machine")).isEqualTo(first.json().get("machine"));
            assertThat(result.json().has("failed")).isFalse();
        });
        assertThat(Files.readString(PAGE)).contains(first.text("commit").substring(0, 9));
    }

    @Test
    void curvePictureAndHostDetailsArePublished() throws IOException {
        assertThat(Files.readString(APPENDIX)).contains("benchmarks/results/curve.svg");
        assertThat(ROOT.resolve("benchmarks/results/curve.svg")).exists();
        Results results = new Results(ROOT.resolve("benchmarks/results"));
        for (String name : List.of("load-50x1-otedama", "load-50x1-bare", "curve", "block", "restart")) {
            assertThat(results.get(name).text("machine/cores")).as(name).isNotEmpty();
            assertThat(results.get(name).text("date")).as(name).startsWith("20");
        }
    }
}
