package io.otedama.bench.summary;

import static io.otedama.bench.summary.Summary.format;

import io.otedama.bench.summary.Results.Result;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds the table of the steps {@code peers} and {@code memory}, with a column for each pool that was measured. */
final class PeerTable {
    /** @param key the pool's name in the result files */
    private record Pool(String key, String name) {}

    /** @param figure describes the rounds of one pool, of which there is at least one */
    private record Row(String run, Function<Result, String> description, Function<List<Result>, String> figure) {}

    private static final List<Pool> POOLS =
            List.of(new Pool("otedama", "Otedama"), new Pool("ckpool", "ckpool"), new Pool("gopool", "goPool"));

    private static final List<Row> ROWS = List.of(
            new Row("peers-paced", result -> "CPU time per share, " + load(result), PeerTable::cpu),
            new Row(
                    "peers-paced",
                    result -> "its response time, median and p99",
                    percentiles("load/latencyMicros", "%.1f")),
            new Row(
                    "peers-50x1",
                    result -> "shares a second at saturation, 50 connections, 1 in flight",
                    PeerTable::rate),
            new Row("peers-50x1", result -> "its CPU time per share", PeerTable::cpu),
            new Row(
                    "peers-50x8",
                    result -> "shares a second at saturation, 50 connections, 8 in flight",
                    PeerTable::rate),
            new Row("peers-50x8", result -> "its CPU time per share", PeerTable::cpu),
            new Row(
                    "peers-tip",
                    result -> format(
                            "new tip until the last of %,.0f miners has work, median and p99",
                            Summary.connections(result)),
                    percentiles("tipToLastMinerMicros", "%.0f")),
            new Row(
                    "peers-tip",
                    result -> "the same until that work has transactions",
                    percentiles("tipToLastMinerWithTransactionsMicros", "%.0f")),
            new Row("memory-busy", result -> "resident memory after two minutes, " + load(result), PeerTable::memory));

    private PeerTable() {}

    /** Returns the rows that Otedama has results for; empty if there is none. */
    static Optional<String> of(Results results) {
        List<Pool> measured = POOLS.stream()
                .filter(pool -> ROWS.stream()
                        .anyMatch(row -> !rounds(results, row, pool).isEmpty()))
                .toList();
        StringBuilder rows = new StringBuilder();
        for (Row row : ROWS) {
            List<Result> ours = rounds(results, row, POOLS.get(0));
            if (!ours.isEmpty()) {
                Stream<String> figures = measured.stream()
                        .map(pool -> rounds(results, row, pool))
                        .map(rounds -> rounds.isEmpty() ? "" : row.figure().apply(rounds));
                rows.append(line(row.description().apply(ours.get(0)), figures));
            }
        }
        String header = line("measurement", measured.stream().map(Pool::name));
        return EverydayTables.table(header + "|---|" + "---:|".repeat(measured.size()) + "\n", rows.toString());
    }

    private static List<Result> rounds(Results results, Row row, Pool pool) {
        return results.startingWith(row.run() + "-" + pool.key());
    }

    private static String line(String first, Stream<String> cells) {
        return cells.collect(Collectors.joining(" | ", "| " + first + " | ", " |\n"));
    }

    private static String load(Result result) {
        return format("%,.0f connections, %s", Summary.connections(result), Summary.rate(result));
    }

    private static String cpu(List<Result> rounds) {
        return medianAndRange(rounds, Summary::cpu, " µs");
    }

    private static String rate(List<Result> rounds) {
        return medianAndRange(rounds, Summary::perSecond, "");
    }

    private static String medianAndRange(List<Result> rounds, ToDoubleFunction<Result> figure, String unit) {
        double[] values = rounds.stream().mapToDouble(figure).toArray();
        Arrays.sort(values);
        String median = format("%,.0f", values[values.length / 2]) + unit;
        return values.length == 1 ? median : median + format(" (%,.0f to %,.0f)", values[0], values[values.length - 1]);
    }

    private static Function<List<Result>, String> percentiles(String path, String number) {
        return rounds -> format(
                number + " and " + number + " ms",
                rounds.get(0).thousands(path + "/p50"),
                rounds.get(0).thousands(path + "/p99"));
    }

    private static String memory(List<Result> rounds) {
        return format(
                "%.0f MiB, peak %.0f MiB",
                rounds.get(0).number("serverResidentBytes") / (1 << 20),
                rounds.get(0).number("serverPeakResidentBytes") / (1 << 20));
    }
}
