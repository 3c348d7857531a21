package io.otedama.bench.summary;

import io.otedama.bench.summary.Results.Result;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds the main results table, with one row per measurement. All numbers come from the result files, and rows whose
 * files are missing are omitted. The last column names the step of {@code benchmarks/performance.sh} that measures the
 * row.
 */
final class Summary {
    private static final String CPU = "CPU time per accepted share, %,.0f connections, ";
    private static final List<Integer> DEPTHS = List.of(1, 8);

    private final Results results;
    private final StringBuilder text =
            new StringBuilder("| measurement | result | comparison | step |\n|---|---|---|---|\n");

    Summary(Results results) {
        this.results = results;
    }

    String markdown() {
        cpuTimeRows();
        throughputRows();
        results.find("jmh").ifPresent(this::microbenchmarkRows);
        withResult("jmh-components", this::componentRows);
        withResults("fanout-otedama", "fanout-bare", this::fanout);
        withResult("tip", result -> {
            String description = format("from a new tip until the last of %,.0f miners has work", connections(result));
            row("tip", description, tip(result), "");
        });
        withResult("storm-otedama", this::storm);
        cases();
        withResult("split", this::split);
        withResult("restart", this::restart);
        withResult("restart-miners", this::restartUnderMiners);
        withResults("backup-with", "backup-without", this::backup);
        return text.toString();
    }

    private void cpuTimeRows() {
        withResults("load-50x1-otedama", "load-50x1-bare", (ours, bare) -> againstBare(ours, bare, "1 in flight", ""));
        withResults("load-50x1-alone", "load-50x1-bare", (alone, bare) -> {
            String description = "the same with `http: off` (no dashboard, query store or metrics)";
            row("load", description, micros(alone), format("%.2f × `bare`", cpu(alone) / cpu(bare)));
        });
        withResults("load-50x8-otedama", "load-50x8-bare", (ours, bare) -> againstBare(ours, bare, "8 in flight", ""));
        withResults("load-15000-otedama", "load-15000-bare", (ours, bare) -> {
            double cpuAt50Connections = cpu(results.get("load-50x1-otedama"));
            againstBare(
                    ours,
                    bare,
                    "1 in flight",
                    format(", %.2f × that of 50 connections", cpu(ours) / cpuAt50Connections));
        });
        withResults("load-half-otedama", "load-half-bare", (ours, bare) -> againstBare(ours, bare, rate(ours), ""));
        withResult(
                "storm-otedama", ours -> row("storm", format(CPU, connections(ours)) + rate(ours), micros(ours), ""));
        for (int depth : DEPTHS) {
            String description =
                    "CPU time per accepted Stratum V2 share, encrypted, 50 connections, " + depth + " in flight";
            withResults(
                    "sv2-50x" + depth + "-v1",
                    "sv2-50x" + depth + "-v2",
                    (v1, v2) -> row(
                            "sv2",
                            description,
                            micros(v2),
                            format("%.2f × Stratum V1 in the same run", cpu(v2) / cpu(v1))));
        }
    }

    private void againstBare(Result ours, Result bare, String load, String extra) {
        String comparison = format("%.2f × `bare` (%s)", cpu(ours) / cpu(bare), micros(bare));
        row("load", format(CPU, connections(ours)) + load, micros(ours), comparison + extra);
    }

    private void throughputRows() {
        for (int depth : DEPTHS) {
            withResults("load-50x" + depth + "-otedama", "load-50x" + depth + "-bare", (ours, bare) -> {
                String description = format(
                        "peak throughput in shares per second, %,.0f connections, %d in flight",
                        connections(ours), depth);
                String comparison = format("%.2f × `bare` (%,.0f)", perSecond(ours) / perSecond(bare), perSecond(bare));
                row("load", description, format("%,.0f", perSecond(ours)), comparison);
            });
        }
        withResults("load-half-otedama", "load-half-bare", (ours, bare) -> {
            String description = "response time at half of the rate that 1 in flight reaches";
            row("load", description, latency(ours), "`bare` at that rate: " + latency(bare));
        });
    }

    private void microbenchmarkRows(Result jmh) {
        Score check = jmh.score("ShareCheckBenchmark.check", Map.of());
        Score digest = jmh.score("ShareCheckBenchmark.baselineJdk", Map.of());
        String comparison = check.dividedBy(digest).times() + " a bare `MessageDigest` loop over the same bytes";
        row("jmh", "share validation on one core", format("%.0f,000/s", check.value()), comparison);
        Score scrypt = jmh.score("ScryptBenchmark.header", Map.of());
        Score bouncyCastle = jmh.score("ScryptBenchmark.baselineBouncyCastle", Map.of());
        comparison = format(
                "%s BouncyCastle (%,.0f/s)", scrypt.dividedBy(bouncyCastle).times(), bouncyCastle.value());
        row("jmh", "scrypt hashes on one core, one header at a time", format("%,.0f/s", scrypt.value()), comparison);
        withResult("scrypt-c", inC -> {
            Score batched = jmh.score("ScryptBenchmark.together", Map.of());
            Score c = new Score(inC.number("hashesPerSecond"), 0);
            String comparisons = format(
                    "%s one at a time, %s a C loop (%,.0f/s)",
                    batched.dividedBy(scrypt).times(), batched.dividedBy(c).times(), c.value());
            row("jmh", "the same, several headers at once", format("%,.0f/s", batched.value()), comparisons);
        });
        otherAlgorithms(jmh);
        for (String waitMode : List.of("BLOCKING", "YIELDING")) {
            Map<String, String> parameters = Map.of("waitMode", waitMode, "producers", "2", "journal", "MEMORY");
            Score ours = jmh.score("PipelineBenchmark.shares", parameters);
            Score empty = jmh.score("PipelineBenchmark.baselineEmpty", parameters);
            String description = "shares through the pipeline alone, journal in memory, 2 producers, ";
            row(
                    "jmh",
                    description + waitMode.toLowerCase(Locale.ROOT),
                    format("%.2f million/s", ours.value() / 1e3),
                    ours.dividedBy(empty).times() + " an empty Disruptor of the same shape");
        }
    }

    private void componentRows(Result jmh) {
        for (ComponentRow component : ComponentRow.ALL) {
            row("jmh", component.description(), component.figure(jmh), component.comparison(jmh));
        }
    }

    private void otherAlgorithms(Result jmh) {
        String rates = Stream.of("sha256d", "skein", "qubit", "x11", "odo")
                .map(name -> format(
                        "%s %,.0f/s",
                        name,
                        1e3
                                * jmh.score("ProofOfWorkBenchmark.header", Map.of("algorithm", name))
                                        .value()))
                .collect(Collectors.joining(", "));
        row("jmh", "hashes of the other algorithms on one core", rates, "");
        if (jmh.hasScore("RandomXBenchmark.verify")) {
            Score verified = jmh.score("RandomXBenchmark.verify", Map.of());
            Score library = jmh.score("RandomXBenchmark.baselineLibrary", Map.of());
            String comparison = format(
                    "%s a bare loop over `librandomx` (%.1f/s)",
                    verified.dividedBy(library).times(), library.value());
            row(
                    "jmh",
                    "Monero shares verified on one core, RandomX in light mode",
                    format("%.1f/s", verified.value()),
                    comparison);
        }
    }

    private void fanout(Result pool, Result baseline) {
        double ours = pool.thousands("fanout/firstToLastMicrosMedian");
        double bare = baseline.thousands("fanout/firstToLastMicrosMedian");
        String description = format("job broadcast to %,.0f connections, from first to last", connections(pool));
        row("fanout", description, format("%.0f ms", ours), format("%.2f × `bare` (%.0f ms)", ours / bare, bare));
    }

    private void storm(Result storm) {
        Function<String, DoubleSummaryStatistics> rounds = pointer -> stormRounds(storm, pointer);
        DoubleSummaryStatistics seconds = rounds.apply("/newcomers/untilAllHaveWorkSeconds");
        double inPool = rounds.apply("/poolP99AtMostMillis").getMax();
        String others = format(
                "miners already connected keep %.0f %% of their rate; their p99 goes from %.1f ms to %.0f ms",
                100 * rounds.apply("/established/acceptedPerSecond").getMin() / perSecond(storm),
                storm.thousands("load/latencyMicros/p99"),
                rounds.apply("/established/latencyMicros/p99").getMax() / 1e3);
        row(
                "storm",
                format(
                        "%,.0f miners connect at once, until each has work",
                        storm.number("storms/0/newcomers/connections")),
                format("%.1f s, the slowest of %d", seconds.getMax(), seconds.getCount()),
                others + (inPool > 0 ? format("; measured inside the pool, it stays below %.0f ms", inPool) : ""));
        withResult("storm-bare", bare -> {
            DoubleSummaryStatistics baseline = stormRounds(bare, "/newcomers/untilAllHaveWorkSeconds");
            double p99 = stormRounds(bare, "/established/latencyMicros/p99").getMax() / 1e3;
            row(
                    "storm",
                    "the same against `bare`",
                    format("%.1f s, the slowest of %d", baseline.getMax(), baseline.getCount()),
                    format("p99 of the miners already connected: %.0f ms", p99));
        });
    }

    private static DoubleSummaryStatistics stormRounds(Result storm, String pointer) {
        return storm.json()
                .at("/numbers/storms")
                .valueStream()
                .mapToDouble(round -> round.at(pointer).asDouble())
                .summaryStatistics();
    }

    private void cases() {
        withResult("sessions", result -> {
            String description = format("memory with %,.0f sessions", result.parameter("sessions"));
            String comparison = format("%.0f MiB of heap after a collection", result.number("heapMiB"));
            row(
                    "cases",
                    description,
                    format("%.0f MiB resident", result.number("residentBeforeCollectionMiB")),
                    comparison);
        });
        withResult("allocation", result -> {
            String description = "allocated per accepted share, from decoding to the response";
            row("cases", description, format("%.2f bytes", result.number("poolBytesPerShare")), "");
        });
        String until = ": until the first byte of `submitblock`";
        withResult("block", result -> {
            String description = format("block found, %,.0f transactions", result.parameter("transactions"));
            row("cases", description + until, percentiles(result, "submitToFirstByte"), "");
        });
        withResult("relay", result -> {
            String description = format("block of %.1f MB found by a peer pool", result.number("blockBytes") / 1e6);
            String comparison = format("%.1f kB between the two pools", result.thousands("wireBytesPerBlock"));
            row("cases", description + until, percentiles(result, "foundToFirstByte"), comparison);
        });
    }

    private void split(Result result) {
        Function<String, String> waits = phase -> format(
                "median %.1f ms, worst %.1f ms",
                result.thousands(phase + "P50Micros"), result.thousands(phase + "MaxMicros"));
        String description = format(
                "longest wait of a share while a block is split among %,.0f miners, %.0f blocks",
                result.parameter("miners"), result.parameter("blocks"));
        row("cases", description, waits.apply("booking"), "at another pool's block: " + waits.apply("baseline"));
        row("cases", "the same while that block matures", waits.apply("maturing"), "");
    }

    private void restart(Result result) {
        String description = format(
                "start with %,.0f shares in the journal, until the first accepted share", result.parameter("shares"));
        Function<String, String> time = start -> seconds(result, start + "FirstShareMillis");
        row("cases", description, time.apply("withoutSnapshots"), "from a snapshot " + time.apply("fromSnapshot"));
        description = "memory during that start: peak resident, and heap in use";
        Function<String, String> memory = start -> format(
                "%.0f MiB, %.0f MiB", result.number(start + "PeakResidentMiB"), result.number(start + "HeapMiB"));
        row("cases", description, memory.apply("withoutSnapshots"), "from a snapshot " + memory.apply("fromSnapshot"));
    }

    private void restartUnderMiners(Result result) {
        String description = format(
                "restart under %,.0f miners: from the stop signal to the next accepted share",
                result.parameter("miners"));
        String reconnected = "99 % are back after " + seconds(result, "signalTo99PercentBackMillis");
        String refused = format("; %,.0f connections refused", result.number("connectionsRefused"));
        String bare = "; a bare JVM starts in " + seconds(result, "bareJvmStartMillis");
        row("cases", description, seconds(result, "signalToFirstShareMillis"), reconnected + refused + bare);
    }

    private void backup(Result with, Result without) {
        String description = format(CPU, connections(with)) + rate(with) + ", with a continuous backup";
        row("backup", description, micros(with), "without one " + micros(without));
    }

    static String seconds(Result result, String millis) {
        return format("%.1f s", result.thousands(millis));
    }

    private static String tip(Result result) {
        String last = "tipToLastMinerMicros/";
        return format("p50 %.0f ms, p99 %.0f ms", result.thousands(last + "p50"), result.thousands(last + "p99"));
    }

    private static String percentiles(Result result, String name) {
        return format(
                "p50 %.1f ms, p99 %.1f ms", result.thousands(name + "P50Micros"), result.thousands(name + "P99Micros"));
    }

    private static String latency(Result result) {
        String latency = "load/latencyMicros/";
        return format(
                "p99 %.1f ms, p99.9 %.1f ms", result.thousands(latency + "p99"), result.thousands(latency + "p999"));
    }

    static String rate(Result result) {
        return format("%,.0f shares a second", Double.parseDouble(result.text("parameters/rate")));
    }

    static String micros(Result result) {
        return format("%.1f µs", cpu(result));
    }

    static double cpu(Result result) {
        return result.number("load/serverCpuMicrosPerShare");
    }

    static double perSecond(Result result) {
        return result.number("load/acceptedPerSecond");
    }

    static double connections(Result result) {
        return result.parameter("connections");
    }

    private void withResult(String name, Consumer<Result> rows) {
        results.find(name).ifPresent(rows);
    }

    private void withResults(String first, String second, BiConsumer<Result, Result> rows) {
        withResult(first, a -> withResult(second, b -> rows.accept(a, b)));
    }

    private void row(String step, String description, String measured, String comparison) {
        text.append(format("| %s | %s | %s | `%s` |\n", description, measured, comparison, step));
    }

    static String format(String format, Object... values) {
        return String.format(Locale.ROOT, format, values);
    }
}
