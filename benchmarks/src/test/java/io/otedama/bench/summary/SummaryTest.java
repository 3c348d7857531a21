package io.otedama.bench.summary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openjdk.jmh.runner.BenchmarkList;
import org.openjdk.jmh.runner.BenchmarkListEntry;
import org.openjdk.jmh.runner.format.OutputFormatFactory;
import org.openjdk.jmh.runner.options.VerboseMode;

/** Summarises a directory that holds only a few modified results. */
class SummaryTest {
    private static final Path PUBLISHED = Path.of("results").toAbsolutePath();

    @TempDir
    private Path directory;

    private Results results() {
        return new Results(directory);
    }

    private void copy(String name, String key, String value) throws IOException {
        Path copy = directory.resolve(name);
        String text = Files.readString(Files.exists(copy) ? copy : PUBLISHED.resolve(name));
        Pattern field = Pattern.compile("(\"" + key + "\" : )(\"[^\"]*\"|\\d+)");
        assertThat(text).containsPattern(field);
        Files.writeString(copy, field.matcher(text).replaceFirst("$1" + value));
    }

    private void copyFromHost(String cpuModel, String name) throws IOException {
        copy(name, "cpuModel", '"' + cpuModel + '"');
        copy(name, "date", "\"2026-11-26T12:00:00Z\"");
    }

    @Test
    void rowShowsMeasuredSize() throws IOException {
        copy("sessions.json", "sessions", "500");
        copy("block.json", "transactions", "200");
        assertThat(new Summary(results()).markdown().lines())
                .hasSize(4)
                .anyMatch(row -> row.startsWith("| memory with 500 sessions |"))
                .anyMatch(row -> row.startsWith("| block found, 200 transactions: "));
    }

    @Test
    void regressionTableComparesTheRoundsThatSucceeded() throws IOException {
        String load = """
                {"numbers": {"load": {"serverCpuMicrosPerShare": %d}}}""";
        Files.writeString(directory.resolve("previous-saturated-current-1.json"), load.formatted(11));
        Files.writeString(directory.resolve("previous-saturated-current-2.json"), load.formatted(13));
        assertThat(RegressionTable.of(results())).isEmpty();

        Files.writeString(directory.resolve("previous-saturated-earlier-1.json"), load.formatted(10));
        Files.writeString(directory.resolve("previous-saturated-earlier-2.json"), "{\"failed\": \"no server\"}");
        assertThat(RegressionTable.of(results()).orElseThrow())
                .hasLineCount(3)
                .endsWith("| 11.0, 13.0 | 10.0 | 1.20 |\n");
    }

    @Test
    void resultsFromDifferentHostsAreDistinguished() throws IOException {
        copyFromHost("First", "sessions.json");
        copyFromHost("First", "allocation.json");
        assertThat(results().origins()).isEmpty();
        copyFromHost("Other", "block.json");
        assertThat(results().origins())
                .contains("- 2026-11-26, 2 cores of First: allocation, sessions\n")
                .contains("- 2026-11-26, 2 cores of Other: block\n");
    }

    @Test
    void theUpstreamTableHasTheTranslatorOnlyIfItWasMeasured() throws IOException {
        String figures = """
                {"1000": {"cpuMicrosPerShare": 80, "residentBytes": 5e6, "delayMicros": {"p50": 250, "p99": 1500}}}""";
        String failover = """
                {"disconnects": 0, "newWorkMicros": {"count": 5, "p50": 30000, "max": 70000}}""";
        Path file = directory.resolve("upstream.json");

        Files.writeString(file, "{\"numbers\": {\"otedama\": %s}}".formatted(figures));
        assertThat(Tables.upstream(results().get("upstream")).lines().skip(2))
                .containsExactly("| 1,000 a second, Otedama | 0.25 ms | 1.50 ms | 80 µs | 5 MB |");

        Files.writeString(file, """
                {"parameters": {"connections": 50}, "numbers": {"otedama": %s, "translator": %s, "failover": %s}}
                """.formatted(figures, figures, failover));
        assertThat(Tables.upstream(results().get("upstream")))
                .contains("reference translator | 0.25", "30 ms", "70 ms");
    }

    @Test
    void peerTableHasAColumnForEachMeasuredPoolAndTheRangeOfItsRounds() throws IOException {
        assertThat(PeerTable.of(results())).isEmpty();
        String load = """
                {"numbers": {"load": {"serverCpuMicrosPerShare": 25, "acceptedPerSecond": %d}}}""";
        Files.writeString(directory.resolve("peers-50x1-otedama-1.json"), load.formatted(41_000));
        Files.writeString(directory.resolve("peers-50x1-otedama-2.json"), load.formatted(30_000));
        Files.writeString(directory.resolve("peers-50x1-otedama-3.json"), load.formatted(40_000));
        Files.writeString(directory.resolve("peers-50x1-gopool-1.json"), load.formatted(45_000));
        Files.writeString(directory.resolve("peers-50x1-ckpool-1.json"), "{\"failed\": \"no server\"}");

        assertThat(PeerTable.of(results()).orElseThrow())
                .hasLineCount(4)
                .startsWith("| measurement | Otedama | goPool |\n|---|---:|---:|\n")
                .contains("1 in flight | 40,000 (30,000 to 41,000) | 45,000 |\n");
    }

    @Test
    void peerTableShowsTheFirstWorkAndTheFirstWorkWithTransactions() throws IOException {
        Files.writeString(directory.resolve("peers-tip-otedama.json"), """
                {"parameters": {"connections": 500}, "numbers": {"tipToLastMinerMicros": {"p50": 20000, "p99": 30000},
                 "tipToLastMinerWithTransactionsMicros": {"p50": 90000, "p99": 120000}}}""");

        assertThat(PeerTable.of(results()).orElseThrow())
                .contains("500 miners has work, median and p99 | 20 and 30 ms |", "transactions | 90 and 120 ms |");
    }

    @Test
    void ratioOfTwoScoresShowsTheErrorOfBoth() {
        assertThat(new Score(200, 6).dividedBy(new Score(100, 4)).times()).isEqualTo("2.00 ± 0.10 ×");
        assertThat(new Score(200, Double.NaN).dividedBy(new Score(100, 4)).times())
                .isEqualTo("2.00 ×");
    }

    @Test
    void realisticLoadHasARowForEachPoolThatWasMeasuredTwice() throws IOException {
        String result = """
                {"parameters": {"connections": 20, "rate": "4"}, "numbers": {"serverResidentBytes": 104857600,
                 "load": {"serverCpuMicrosPerShare": %d, "acceptedPerSecond": 4, "latencyMicros": {"p50": 1500, "p99": 4000}}}}""";
        Files.writeString(directory.resolve("realistic-home-small-new.json"), result.formatted(5_000));
        assertThat(EverydayTables.loads(results())).isEmpty();

        Files.writeString(directory.resolve("realistic-home-small-warm.json"), result.formatted(2_500));
        assertThat(EverydayTables.loads(results()).orElseThrow().lines().skip(2))
                .containsExactly(
                        "| 20 | 4 | Otedama, `size: small` | 2.0 % | 1.0 % | 2,500 µs | 1.50 ms | 4.0 ms | 100 MiB |");
    }

    @Test
    void componentRowsCompareExistingBenchmarksWithTheirBaselines() throws IOException {
        List<String> scores = BenchmarkList.defaultList()
                .getAll(OutputFormatFactory.createFormatInstance(System.out, VerboseMode.SILENT), List.of())
                .stream()
                .map(BenchmarkListEntry::getUsername)
                .map(name -> "{\"benchmark\": \"%s\", \"primaryMetric\": {\"score\": %d}}"
                        .formatted(name, name.contains(".baseline") ? 500 : 1_500))
                .toList();
        Files.writeString(directory.resolve("jmh-components.json"), scores.toString());

        assertThat(new Summary(results()).markdown().lines().skip(2))
                .hasSameSizeAs(ComponentRow.ALL)
                .allSatisfy(row -> assertThat(row).contains("| 1.5 ms | 3.00 × the time of ", "(500 µs) | `jmh` |"));
        ComponentRow.PARAMETERS.forEach((name, value) ->
                assertThat(Path.of("performance.sh")).content().contains("-p " + name + "=" + value + " "));
    }

    @Test
    void reportsMissingDirectory() {
        Path missing = directory.resolve("missing");
        assertThatThrownBy(() -> new Results(missing).names())
                .isInstanceOf(IllegalStateException.class)
                .hasMessageStartingWith(missing + " cannot be listed");
    }
}
