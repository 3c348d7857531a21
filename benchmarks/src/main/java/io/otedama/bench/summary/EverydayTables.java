package io.otedama.bench.summary;

import static io.otedama.bench.summary.Summary.format;

import io.otedama.bench.summary.Results.Result;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds the tables of a pool in everyday use: under realistic loads, and just after its start. */
final class EverydayTables {
    private static final List<String> LOADS = List.of("home", "medium", "large");

    private EverydayTables() {}

    /** Returns one row for each load and pool of the step {@code realistic}; empty if there is none. */
    static Optional<String> loads(Results results) {
        String rows = LOADS.stream()
                .flatMap(load -> Stream.of(
                        loadRow(results, load + "-small", "Otedama, `size: small`"),
                        loadRow(results, load + "-standard", "Otedama"),
                        loadRow(results, load + "-ckpool", "ckpool"),
                        loadRow(results, load + "-gopool", "goPool")))
                .flatMap(Optional::stream)
                .collect(Collectors.joining());
        return table(
                "| miners | shares a second | pool | CPU in minutes 2 and 3 | CPU once warm | per share | response, median"
                        + " | p99 | resident memory |\n|---:|---:|---|---:|---:|---:|---:|---:|---:|\n",
                rows);
    }

    private static Optional<String> loadRow(Results results, String name, String pool) {
        return results.find("realistic-" + name + "-new")
                .flatMap(young -> results.find("realistic-" + name + "-warm")
                        .map(warm -> format(
                                "| %,.0f | %,.0f | %s | %.1f %% | %.1f %% | %,.0f µs | %.2f ms | %.1f ms | %.0f MiB |\n",
                                Summary.connections(warm),
                                Double.parseDouble(warm.text("parameters/rate")),
                                pool,
                                percentOfCore(young),
                                percentOfCore(warm),
                                warm.number("load/serverCpuMicrosPerShare"),
                                warm.thousands("load/latencyMicros/p50"),
                                warm.thousands("load/latencyMicros/p99"),
                                warm.number("serverResidentBytes") / (1 << 20))));
    }

    private static double percentOfCore(Result load) {
        return load.number("load/serverCpuMicrosPerShare") * load.number("load/acceptedPerSecond") / 1e4;
    }

    /** Returns the medians of the step {@code start}, with a column for each size; empty without both results. */
    static Optional<String> starts(Results results) {
        List<Result> sizes = Stream.of("small", "standard")
                .flatMap(size -> results.find("start-" + size).stream())
                .toList();
        if (sizes.size() < 2) {
            return Optional.empty();
        }
        String rows = startRow(
                        sizes,
                        "from the start command to the first accepted share",
                        result -> format("%.1f s", result.number("startToFirstShareP50Micros") / 1e6))
                + startRow(sizes, "first new tip, until the first and the last miner have work", tip("firstTip"))
                + startRow(sizes, "second new tip", tip("secondTip"))
                + startRow(
                        sizes,
                        "first found block, until the first and the last byte of `submitblock`",
                        block("firstBlock"))
                + startRow(sizes, "second found block", block("secondBlock"));
        return table("| a new process | `size: small` | `size: standard` |\n|---|---:|---:|\n", rows);
    }

    private static Function<Result, String> tip(String name) {
        return pair(name + "ToFirstMiner", name + "ToLastMiner");
    }

    private static Function<Result, String> block(String name) {
        return pair(name + "ToFirstByte", name + "ToLastByte");
    }

    private static Function<Result, String> pair(String first, String last) {
        return result ->
                format("%.0f and %.0f ms", result.thousands(first + "P50Micros"), result.thousands(last + "P50Micros"));
    }

    private static String startRow(List<Result> sizes, String description, Function<Result, String> figure) {
        return sizes.stream().map(figure).collect(Collectors.joining(" | ", "| " + description + " | ", " |\n"));
    }

    static Optional<String> table(String header, String rows) {
        return rows.isEmpty() ? Optional.empty() : Optional.of(header + rows);
    }
}
