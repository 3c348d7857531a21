package io.otedama.pool.data.simulate;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.otedama.pool.console.CommandOutput;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.testkit.Tags;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class SimulateCommandTest {
    private static final String MINERS = "name,hashrate,from,until\nMüller,1.5P,,\nbob,500T,2,7.5\n";
    private static final String FEES = "fees\n0.05\n0.125\n0\n";

    @TempDir
    Path directory;

    /** Runs a short simulation. The options replace the defaults of the same name. */
    private static CommandRun simulate(String... options) {
        List<String> arguments = new ArrayList<>(List.of("payout", "simulate"));
        arguments.addAll(List.of(options));
        String[] defaults = {"--payout", "pps:fee=2%", "--difficulty", "150T", "--days", "10", "--runs", "20"};
        for (int i = 0; i < defaults.length; i += 2) {
            if (!arguments.contains(defaults[i])) {
                arguments.addAll(List.of(defaults[i], defaults[i + 1]));
            }
        }
        if (!arguments.contains("--hashrate") && !arguments.contains("--miners")) {
            arguments.addAll(List.of("--hashrate", "50P"));
        }
        return CommandRun.of(arguments.toArray(String[]::new));
    }

    private static JsonNode json(String... options) throws IOException {
        CommandRun run = simulate(Stream.concat(Stream.of(options), Stream.of("--json", "--no-strategies"))
                .toArray(String[]::new));
        assertThat(run.exitCode()).as(run.err()).isZero();
        return new ObjectMapper().readTree(run.out().get(0));
    }

    private String file(byte[] content) throws IOException {
        return Files.write(directory.resolve("input.csv"), content).toString();
    }

    @Test
    @Tag(Tags.SLOW)
    void tableShowsMinersStrategiesRiskAndPlanning() {
        CommandRun run = simulate("--payout", "pplns", "--payout", "fpps:fee=2%", "--days", "150");

        assertThat(run.exitCode()).as(run.err()).isZero();
        assertThat(String.join("\n", run.out()))
                .contains("finds a block every 149 days")
                .containsPattern("fpps +small-1 \\(1 of 10\\) +98.0 +98.0 ")
                .containsPattern("fpps +until a round's effort is .* not shown")
                .containsPattern("fpps +0 +100.0 \\[83.9, 100.0] +over [0-9.]+ +532\n")
                .containsPattern("pplns +.* 298 +298 +15.5 GB");
    }

    @Test
    void periodWithoutBlocksGivesNoReserveAndSaysWhy() {
        CommandRun run = simulate("--days", "1", "--no-strategies");

        assertThat(String.join("\n", run.out()))
                .containsPattern("over [0-9.]+ +\\?\n")
                .contains("Note: Fewer than 10 runs have a block");
    }

    @Test
    void jsonHasNullWhereTheRunsGiveNoLimit() throws IOException {
        JsonNode scheme = json().path("schemes").get(0);

        assertThat(scheme.at("/miners/0/earnings/mean/value").asDouble()).isBetween(0.9799, 0.9801);
        assertThat(scheme.at("/operator/risk/reserveForPeriod/high").isNull()).isTrue();
        assertThat(scheme.at("/operator/risk/reserveForPeriod/low").isNumber()).isTrue();
    }

    @Test
    @Tag(Tags.SLOW)
    void everyFormOfTheReportStatesItsAssumptions() throws IOException {
        Path page = directory.resolve("report.html");
        String assumption = "ignores later halvings";

        assertThat(simulate("--html", page.toString()).out()).anyMatch(line -> line.contains(assumption));
        assertThat(page).content(UTF_8).contains(assumption);
        assertThat(json().path("notes").toString()).contains(assumption);
    }

    @Test
    @Tag(Tags.SLOW)
    void pageHasPlotsLoadsNothingAndKeepsNamesAsText() throws IOException {
        Path page = directory.resolve("report.html");
        String miners = file("name,hashrate\n\"<script>a\"\"&\",30P\nbob,20P".getBytes(UTF_8));

        CommandRun run = simulate("--miners", miners, "--payout", "prop", "--html", page.toString());

        assertThat(run.exitCode()).as(run.err()).isZero();
        assertThat(page)
                .content(UTF_8)
                .contains("<svg", "<polyline", "<circle", "&lt;script&gt;a&quot;&amp;")
                .doesNotContain("<script", "src=", "href=", "NaN", "Infinity");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "50 PH/s",
                "50p",
                "50PH",
                "50 phs",
                "5e16",
                "50000T",
                "0.05E",
                "0,05 EH/s",
                "50_000 TH/s",
                " 50\u00a0P "
            })
    void readsHashrateAsPeopleWriteIt(String hashrate) throws IOException {
        assertThat(json("--hashrate", hashrate, "--days", "1")
                        .at("/setting/hashrate")
                        .asDouble())
                .isEqualTo(5e16);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--payout | ppnls | there is no payout scheme \"ppnls\"",
                "--payout | pplns:window=x | window",
                "--hashrate | PH/s | --hashrate: 'PH/s' does not begin with a number",
                "--hashrate | 50 petahash | is not a hashrate",
                "--hashrate | 1,500T | is ambiguous",
                "--hashrate | 50 | --hashrate: is 50.0 H/s, which finds a block every",
                "--hashrate | -5P | at least 1 H/s",
                "--difficulty | 150 | more than the network's",
                "--difficulty | 150TH/s | is not a difficulty",
                "--growth | 2 | Write it with a percent sign",
                "--fees | 2% | is not an amount of BTC",
                "--fees | 5000000 | check their unit",
                "--fees | fees.csv | --fees: fees.csv does not exist",
                "--fee-interval | 1h | has no effect without a file",
                "--step | 10 | Write it with a unit",
                "--runs | 5 | --runs: is 5. Use 20 to",
                "--chain | bitcion | Give one of bitcoin",
                "--chain | litecoin | --height: is missing",
                "--from | 2026-01-01 | applies only to a recorded journal",
                "--html | no/such/report.html | cannot be written"
            })
    void explainsInvalidOption(String option, String value, String message) {
        CommandRun run = simulate(option, value);

        assertThat(run.exitCode()).isEqualTo(ExitCode.CONFIGURATION);
        assertThat(run.err()).contains(message);
        assertThat(run.out()).isEmpty();
    }

    static Stream<Arguments> savedFiles() {
        String german = "Name;Hashrate;From;Until\r\nMüller;1,5P;;\r\nbob;500T;2;7,5\r\n;;;\r\n";
        return Stream.of(
                saved("--miners", MINERS, ("\ufeff" + MINERS.replace("\n", "\r\n")).getBytes(UTF_8)),
                saved("--miners", MINERS, MINERS.replace('\n', '\r').strip().getBytes(UTF_8)),
                saved("--miners", MINERS, ("\ufeff" + MINERS.replace(',', '\t')).getBytes(UTF_16LE)),
                saved("--miners", MINERS, german.getBytes(Charset.forName("windows-1252"))),
                saved("--miners", MINERS, ("sep=;\r\n" + german).getBytes(UTF_8)),
                saved(
                        "--miners",
                        MINERS,
                        "# fleet\n\n\"until\", \"Hashrate (TH/s)\", \"name\",from\n,\"1,500.0\",Müller \n7.5,5E+02,\"bob\",2"
                                .getBytes(UTF_8)),
                saved(
                        "--miners",
                        MINERS,
                        ("Our fleet\n" + MINERS.replace("until", "until,notes") + "Total,2P").getBytes(UTF_8)),
                saved(
                        "--fees",
                        FEES,
                        "Fees\ndate,fees\na,0.05\nb,0.125\nc,0\nSum,0.175\nAverage:,0.06".getBytes(UTF_8)),
                saved("--fees", FEES, "\ufeffFees (BTC)\r\n0,05\r\n0,125\r\n0\r\n\r\n".getBytes(UTF_8)),
                saved("--fees", FEES, "date;fees\n01.02.2026;0,05\n02.02.2026;0,125\n03.02.2026;0".getBytes(UTF_8)),
                saved(
                        "--fees",
                        FEES,
                        ",date,fees\n0,2/1/26,5.00E-02\n1,2/2/26,0.1250000001\n2,2/3/26,0".getBytes(UTF_8)));
    }

    private static Arguments saved(String option, String clean, byte[] asSaved) {
        return Arguments.of(option, clean, asSaved);
    }

    @ParameterizedTest(name = "{index}: {0}")
    @MethodSource("savedFiles")
    void fileAsASpreadsheetSavesItGivesTheCleanResult(String option, String clean, byte[] asSaved) throws IOException {
        JsonNode expected = json(option, file(clean.getBytes(UTF_8)));

        assertThat(json(option, file(asSaved))).isEqualTo(expected).isNotEqualTo(json());
    }

    static Stream<Arguments> invalidFiles() {
        return Stream.of(
                Arguments.of("--miners", "alice,5P\nbob,3P", "line 1 has no column name"),
                Arguments.of("--miners", "name,hashrate,untill\na,5P,3", "unknown column 'untill'"),
                Arguments.of("--miners", "name,hashrate\na,5P\nb,fast", "line 3: 'fast' does not begin with a number"),
                Arguments.of("--miners", "name,hashrate\na,5P\na,3P", "line 3: 'a' is listed twice"),
                Arguments.of("--miners", "name,hashrate\na,5P\nb,3", "line 3: '3' is not written like"),
                Arguments.of("--miners", "name,hashrate\na,1,5P", "line 2: '5P' is in a column without a heading"),
                Arguments.of("--miners", "name,hashrate\na,60%\nb,40%", "Add --hashrate"),
                Arguments.of("--miners", "name,hashrate,from\na,5P,2026-01-01", "line 2: '2026-01-01'"),
                Arguments.of("--miners", "name,hashrate\n\"a,5P\nb,3P", "line 2"),
                Arguments.of("--miners", "name,hashrate\n" + "a,5P\n".repeat(1_001), "more than 1000 rows"),
                Arguments.of("--miners", "PK\3\4\0\0", "Save the sheet as CSV"),
                Arguments.of(
                        "--miners",
                        "name,hashrate\na,5P\nb,3P\nTotal,9P",
                        "line 4, column hashrate: looks like a total"),
                Arguments.of("--miners", "name,hashrate\n\33[32ma,5P", "is not a name"),
                Arguments.of("--fees", "date,fees\n2026-01-01,0.05\n2026-01-02,", "line 3: ''"),
                Arguments.of("--fees", "", "has no rows"),
                Arguments.of("--fees", "date,fees\n2026-01-01,0,05", "line 2: '05' is in a column without a heading"),
                Arguments.of("--fees", "date,fees\n2026-01-01,#N/A", "line 2: '#N/A'"),
                Arguments.of("--fees", "fees\n0.05\n#N/A\n0.1", "line 3: begins with #"),
                Arguments.of("--fees", "fees (sat)\n5000000", "gives the fees in sat"),
                Arguments.of("--fees", "fees\n-0.1", "line 2: '-0.1' is not an amount"));
    }

    @ParameterizedTest(name = "{index}: {2}")
    @MethodSource("invalidFiles")
    void explainsInvalidFile(String option, String content, String message) throws IOException {
        CommandRun run = simulate(option, file(content.getBytes(UTF_8)));

        assertThat(run.exitCode()).isEqualTo(ExitCode.CONFIGURATION);
        assertThat(run.err()).contains(option, "input.csv", message);
    }

    @Test
    void longRunReportsItsProgressNowAndThen() {
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        PrintStream stream = new PrintStream(err, true, UTF_8);
        AtomicLong nanos = new AtomicLong();
        SimulationProgress progress = new SimulationProgress(new CommandOutput(stream, stream, false), nanos::get);

        for (int second = 1; second <= 25; second++) {
            nanos.set(Duration.ofSeconds(second).toNanos());
            progress.accept(second / 25.0);
        }

        assertThat(err.toString(UTF_8).lines())
                .satisfiesExactly(
                        line -> assertThat(line).endsWith("40 % after 10 s"),
                        line -> assertThat(line).endsWith("80 % after 20 s"));
    }
}
