package io.otedama.bench.summary;

import static io.otedama.bench.summary.Summary.format;

import io.otedama.bench.summary.Results.Result;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/**
 * Builds the table of the step {@code previous}, which compares this build with an earlier one. It shows every round,
 * because only a difference that exceeds their spread is a regression. Lower is better in all rows.
 */
final class RegressionTable {
    private record Row(String run, String description, ToDoubleFunction<Result> figure) {}

    private static final List<Row> ROWS = List.of(
            new Row("rest", "at rest, `size: small`: CPU time, ms a minute", ifMeasured("serverCpuMillisPerMinute")),
            new Row("rest", "its wake-ups a second", ifMeasured("serverWakeUpsPerSecond")),
            new Row("rest", "its threads", ifMeasured("serverThreads")),
            new Row("rest", "its resident memory, MiB", RegressionTable::residentMiB),
            new Row("home", "20 miners, `size: small`: CPU time per share, µs", Summary::cpu),
            new Row("home", "its wake-ups a second", ifMeasured("serverWakeUpsPerSecond")),
            new Row("home", "its threads", ifMeasured("serverThreads")),
            new Row("home", "its resident memory, MiB", RegressionTable::residentMiB),
            new Row("paying", "500 miners, `pplns`: CPU time per share, µs", Summary::cpu),
            new Row("paying", "its resident memory, MiB", RegressionTable::residentMiB),
            new Row("paying", "its median response time, µs", result -> result.number("load/latencyMicros/p50")),
            new Row("saturated", "CPU time per share at saturation, 8 in flight, µs", Summary::cpu),
            new Row(
                    "storm",
                    "connection storm, until each miner has work, s",
                    result -> result.number("storms/0/newcomers/untilAllHaveWorkSeconds")),
            new Row(
                    "start",
                    "from the start command to the first accepted share, ms",
                    result -> result.thousands("startToFirstShareP50Micros")),
            new Row(
                    "start",
                    "first new tip, until the last miner has work, ms",
                    result -> result.thousands("firstTipToLastMinerP50Micros")),
            new Row("start", "second new tip, ms", result -> result.thousands("secondTipToLastMinerP50Micros")),
            new Row(
                    "start",
                    "first found block, until the last byte of `submitblock`, ms",
                    result -> result.thousands("firstBlockToLastByteP50Micros")),
            new Row("start", "second found block, ms", result -> result.thousands("secondBlockToLastByteP50Micros")));

    private RegressionTable() {}

    /** Returns the rows that both builds have results for; empty if there is none. */
    static Optional<String> of(Results results) {
        StringBuilder rows = new StringBuilder();
        for (Row row : ROWS) {
            double[] current = rounds(results, row, "current");
            double[] earlier = rounds(results, row, "earlier");
            if (current.length > 0 && earlier.length > 0) {
                rows.append(format(
                        "| %s | %s | %s | %.2f |\n",
                        row.description(), listed(current), listed(earlier), mean(current) / mean(earlier)));
            }
        }
        return EverydayTables.table(
                "| each round | this build | the earlier build | ratio of the means |\n|---|---:|---:|---:|\n",
                rows.toString());
    }

    private static double[] rounds(Results results, Row row, String build) {
        return results.startingWith("previous-" + row.run() + "-" + build + "-").stream()
                .mapToDouble(row.figure())
                .filter(figure -> !Double.isNaN(figure))
                .toArray();
    }

    /** Gives NaN for a result of a load generator that did not report this number. */
    private static ToDoubleFunction<Result> ifMeasured(String path) {
        return result -> result.hasNumber(path) ? result.number(path) : Double.NaN;
    }

    private static String listed(double[] rounds) {
        return Arrays.stream(rounds).mapToObj(value -> format("%.1f", value)).collect(Collectors.joining(", "));
    }

    private static double mean(double[] rounds) {
        return Arrays.stream(rounds).average().orElseThrow();
    }

    private static double residentMiB(Result result) {
        return result.number("serverResidentBytes") / (1 << 20);
    }
}
