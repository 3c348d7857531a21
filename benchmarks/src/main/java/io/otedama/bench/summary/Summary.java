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
        processorTime();
        speed();
        results.find("jmh").ifPresent(this::pieces);
        both("fanout-otedama", "fanout-bare", this::fanout);
        one("tip", it -> {
            String what = f("from a new tip until the last of %,.0f miners has work", connections(it));
            row("tip", what, tip(it), "");
        });
        one("storm-otedama", this::storm);
        cases();
        one("split", this::split);
        one("restart", this::restart);
        one("restart-miners", this::restartUnderMiners);
        otherPool();
        memory("new", "after the first minute");
        memory("home", "20 minutes and two blocks later");
        memory("busy", "after two minutes");
        return text.toString();
    }

    private void processorTime() {
        both("load-50x1-otedama", "load-50x1-bare", (ours, bare) -> againstBare(ours, bare, "1 in flight", ""));
        both("load-50x1-alone", "load-50x1-bare", (alone, bare) -> {
            String what = "the same with `http: off` (no dashboard, query store or metrics)";
            row("load", what, micros(alone), f("%.2f × `bare`", cpu(alone) / cpu(bare)));
        });
        both("load-50x8-otedama", "load-50x8-bare", (ours, bare) -> againstBare(ours, bare, "8 in flight", ""));
        both("load-15000-otedama", "load-15000-bare", (ours, bare) -> {
            double few = cpu(results.get("load-50x1-otedama"));
            againstBare(ours, bare, "1 in flight", f(", %.2f × that of 50 connections", cpu(ours) / few));
        });
        both("load-half-otedama", "load-half-bare", (ours, bare) -> againstBare(ours, bare, rate(ours), ""));
        one("storm-otedama", ours -> row("storm", f(CPU, connections(ours)) + rate(ours), micros(ours), ""));
        for (int depth : DEPTHS) {
            String what = "CPU time per accepted Stratum V2 share, encrypted, 50 connections, " + depth + " in flight";
            both(
                    "sv2-50x" + depth + "-v1",
                    "sv2-50x" + depth + "-v2",
                    (v1, v2) ->
                            row("sv2", what, micros(v2), f("%.2f × Stratum V1 in the same run", cpu(v2) / cpu(v1))));
        }
    }

    private void againstBare(Result ours, Result bare, String how, String more) {
        String beside = f("%.2f × `bare` (%s)", cpu(ours) / cpu(bare), micros(bare));
        row("load", f(CPU, connections(ours)) + how, micros(ours), beside + more);
    }

    private void speed() {
        for (int depth : DEPTHS) {
            both("load-50x" + depth + "-otedama", "load-50x" + depth + "-bare", (ours, bare) -> {
                String what = f(
                        "peak throughput in shares per second, %,.0f connections, %d in flight",
                        connections(ours), depth);
                String beside = f("%.2f × `bare` (%,.0f)", perSecond(ours) / perSecond(bare), perSecond(bare));
                row("load", what, f("%,.0f", perSecond(ours)), beside);
            });
        }
        both("load-half-otedama", "load-half-bare", (ours, bare) -> {
            String what = "response time at half of the peak throughput, 1 in flight";
            row("load", what, latency(ours), "`bare` at that rate: " + latency(bare));
        });
    }

    private void pieces(Result jmh) {
        double check = jmh.score("ShareCheckBenchmark.check", Map.of());
        double digest = jmh.score("ShareCheckBenchmark.baselineJdk", Map.of());
        String beside = f("%.2f × a bare `MessageDigest` loop over the same bytes", check / digest);
        row("jmh", "share validation on one core", f("%.0f,000/s", check), beside);
        double scrypt = jmh.score("ScryptBenchmark.header", Map.of());
        double castle = jmh.score("ScryptBenchmark.baselineBouncyCastle", Map.of());
        beside = f("%.2f × BouncyCastle (%,.0f/s)", scrypt / castle, castle);
        row("jmh", "scrypt hashes on one core, one header at a time", f("%,.0f/s", scrypt), beside);
        one("scrypt-c", inC -> {
            double together = jmh.score("ScryptBenchmark.together", Map.of());
            double c = inC.number("hashesPerSecond");
            String both = f("%.1f × one at a time, %.2f × a C loop (%,.0f/s)", together / scrypt, together / c, c);
            row("jmh", "the same, several headers at once", f("%,.0f/s", together), both);
        });
        otherAlgorithms(jmh);
        for (String waitMode : List.of("BLOCKING", "YIELDING")) {
            Map<String, String> shape = Map.of("waitMode", waitMode, "producers", "2", "journal", "MEMORY");
            double ours = jmh.score("PipelineBenchmark.shares", shape);
            double empty = jmh.score("PipelineBenchmark.baselineEmpty", shape);
            String what = "shares through the pipeline alone, journal in memory, 2 producers, ";
            beside = f("%.2f × an empty Disruptor of the same shape", ours / empty);
            row("jmh", what + waitMode.toLowerCase(Locale.ROOT), f("%.2f million/s", ours / 1e3), beside);
        }
    }

    private void otherAlgorithms(Result jmh) {
        String rates = Stream.of("sha256d", "skein", "qubit", "x11", "odo")
                .map(name -> f(
                        "%s %,.0f/s", name, 1e3 * jmh.score("ProofOfWorkBenchmark.header", Map.of("algorithm", name))))
                .collect(Collectors.joining(", "));
        row("jmh", "hashes of the other algorithms on one core", rates, "");
        if (jmh.hasScore("RandomXBenchmark.verify")) {
            double verified = jmh.score("RandomXBenchmark.verify", Map.of());
            double library = jmh.score("RandomXBenchmark.baselineLibrary", Map.of());
            String beside = f("%.2f × a bare loop over `librandomx` (%.1f/s)", verified / library, library);
            row("jmh", "Monero shares verified on one core, RandomX in light mode", f("%.1f/s", verified), beside);
        }
    }

    private void fanout(Result pool, Result floor) {
        double ours = pool.thousands("fanout/firstToLastMicrosMedian");
        double bare = floor.thousands("fanout/firstToLastMicrosMedian");
        String what = f("job broadcast to %,.0f connections, from first to last", connections(pool));
        row("fanout", what, f("%.0f ms", ours), f("%.2f × `bare` (%.0f ms)", ours / bare, bare));
    }

    private void storm(Result storm) {
        Function<String, DoubleSummaryStatistics> rounds = pointer -> stormRounds(storm, pointer);
        DoubleSummaryStatistics seconds = rounds.apply("/newcomers/untilAllHaveWorkSeconds");
        double inPool = rounds.apply("/poolP99AtMostMillis").getMax();
        String others = f(
                "miners already connected keep %.0f %% of their rate; their p99 goes from %.1f ms to %.0f ms",
                100 * rounds.apply("/established/acceptedPerSecond").getMin() / perSecond(storm),
                storm.thousands("load/latencyMicros/p99"),
                rounds.apply("/established/latencyMicros/p99").getMax() / 1e3);
        row(
                "storm",
                f("%,.0f miners connect at once, until each has work", storm.number("storms/0/newcomers/connections")),
                f("%.1f s, the slowest of %d", seconds.getMax(), seconds.getCount()),
                others + (inPool > 0 ? f("; measured inside the pool, it stays below %.0f ms", inPool) : ""));
        one("storm-bare", bare -> {
            DoubleSummaryStatistics floor = stormRounds(bare, "/newcomers/untilAllHaveWorkSeconds");
            double p99 = stormRounds(bare, "/established/latencyMicros/p99").getMax() / 1e3;
            row(
                    "storm",
                    "the same against `bare`",
                    f("%.1f s, the slowest of %d", floor.getMax(), floor.getCount()),
                    f("p99 of the miners already connected: %.0f ms", p99));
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
        one("sessions", it -> {
            String what = f("memory with %,.0f sessions", it.parameter("sessions"));
            String beside = f("%.0f MiB of heap after a collection", it.number("heapMiB"));
            row("cases", what, f("%.0f MiB resident", it.number("residentBeforeCollectionMiB")), beside);
        });
        one("allocation", it -> {
            String what = "allocated per accepted share, from decoding to the response";
            row("cases", what, f("%.2f bytes", it.number("poolBytesPerShare")), "");
        });
        String until = ": until the first byte of `submitblock`";
        one("block", it -> {
            String what = f("block found, %,.0f transactions", it.parameter("transactions"));
            row("cases", what + until, percentiles(it, "submitToFirstByte"), "");
        });
        one("relay", it -> {
            String what = f("block of %.1f MB found by a peer pool", it.number("blockBytes") / 1e6);
            String beside = f("%.1f kB between the two pools", it.thousands("wireBytesPerBlock"));
            row("cases", what + until, percentiles(it, "foundToFirstByte"), beside);
        });
    }

    private void split(Result it) {
        Function<String, String> waits = phase -> f(
                "median %.1f ms, worst %.1f ms", it.thousands(phase + "P50Micros"), it.thousands(phase + "MaxMicros"));
        String what = f(
                "longest wait of a share while a block is split among %,.0f miners, %.0f blocks",
                it.parameter("miners"), it.parameter("blocks"));
        row("cases", what, waits.apply("booking"), "at another pool's block: " + waits.apply("baseline"));
        row("cases", "the same while that block matures", waits.apply("maturing"), "");
    }

    private void restart(Result it) {
        String what =
                f("start with %,.0f shares in the journal, until the first accepted share", it.parameter("shares"));
        Function<String, String> time = start -> seconds(it, start + "FirstShareMillis");
        row("cases", what, time.apply("withoutSnapshots"), "from a snapshot " + time.apply("fromSnapshot"));
        what = "memory during that start: peak resident, and heap in use";
        Function<String, String> memory =
                start -> f("%.0f MiB, %.0f MiB", it.number(start + "PeakResidentMiB"), it.number(start + "HeapMiB"));
        row("cases", what, memory.apply("withoutSnapshots"), "from a snapshot " + memory.apply("fromSnapshot"));
    }

    private void restartUnderMiners(Result it) {
        String what = f(
                "restart under %,.0f miners: from the stop signal to the next accepted share", it.parameter("miners"));
        String back = "99 % are back after " + seconds(it, "signalTo99PercentBackMillis");
        String bare = "; a bare JVM starts in " + seconds(it, "bareJvmStartMillis");
        row("cases", what, seconds(it, "signalToFirstShareMillis"), back + bare);
    }

    private void otherPool() {
        for (int depth : DEPTHS) {
            String load = ", 50 connections, " + depth + " in flight";
            besideCkpool("50x" + depth, it -> "CPU time per accepted share" + load, Summary::micros);
            besideCkpool(
                    "50x" + depth,
                    it -> "peak throughput in shares per second" + load,
                    it -> f("%,.0f", perSecond(it)));
        }
        besideCkpool("paced", it -> f(CPU, connections(it)) + rate(it), Summary::micros);
        besideCkpool(
                "paced",
                it -> f("response time, %,.0f connections, %s", connections(it), rate(it)),
                Summary::medianAndP99);
        besideCkpool(
                "tip",
                it -> f(
                        "from a new tip until the last of %,.0f miners has work, %.0f blocks",
                        connections(it), it.number("tipToLastMinerMicros/count")),
                Summary::tip);
    }

    private void besideCkpool(String run, Function<Result, String> what, Function<Result, String> figure) {
        both(
                "ckpool-" + run + "-otedama",
                "ckpool-" + run + "-ckpool",
                (ours, theirs) ->
                        row("ckpool", what.apply(ours), figure.apply(ours), "ckpool " + figure.apply(theirs)));
    }

    private static String medianAndP99(Result it) {
        String latency = "load/latencyMicros/";
        return f("p50 %.2f ms, p99 %.1f ms", it.thousands(latency + "p50"), it.thousands(latency + "p99"));
    }

    private void memory(String load, String when) {
        one("memory-" + load + "-otedama", ours -> {
            String what = f("resident memory with %,.0f miners and %s, %s", connections(ours), rate(ours), when);
            String plainJava = results.find("memory-" + load + "-jar")
                    .map(jar -> "; with `java -jar` " + resident(jar))
                    .orElse("");
            String beside = results.find("memory-" + load + "-ckpool")
                    .map(theirs -> "ckpool " + resident(theirs))
                    .orElse("");
            row("memory", what, resident(ours) + plainJava, beside);
        });
    }

    private static String resident(Result it) {
        return f(
                "%.0f MiB, peak %.0f MiB",
                it.number("serverResidentBytes") / (1 << 20), it.number("serverPeakResidentBytes") / (1 << 20));
    }

    static String seconds(Result it, String millis) {
        return f("%.1f s", it.thousands(millis));
    }

    private static String tip(Result it) {
        String last = "tipToLastMinerMicros/";
        return f("p50 %.0f ms, p99 %.0f ms", it.thousands(last + "p50"), it.thousands(last + "p99"));
    }

    private static String percentiles(Result it, String name) {
        return f("p50 %.1f ms, p99 %.1f ms", it.thousands(name + "P50Micros"), it.thousands(name + "P99Micros"));
    }

    private static String latency(Result it) {
        String latency = "load/latencyMicros/";
        return f("p99 %.1f ms, p99.9 %.1f ms", it.thousands(latency + "p99"), it.thousands(latency + "p999"));
    }

    private static String rate(Result it) {
        return f("%,.0f shares a second", Double.parseDouble(it.text("parameters/rate")));
    }

    static String micros(Result it) {
        return f("%.1f µs", cpu(it));
    }

    private static double cpu(Result it) {
        return it.number("load/serverCpuMicrosPerShare");
    }

    private static double perSecond(Result it) {
        return it.number("load/acceptedPerSecond");
    }

    static double connections(Result it) {
        return it.parameter("connections");
    }

    private void one(String name, Consumer<Result> rows) {
        results.find(name).ifPresent(rows);
    }

    private void both(String first, String second, BiConsumer<Result, Result> rows) {
        one(first, a -> one(second, b -> rows.accept(a, b)));
    }

    private void row(String step, String what, String measured, String beside) {
        text.append(f("| %s | %s | %s | `%s` |\n", what, measured, beside, step));
    }

    static String f(String format, Object... values) {
        return String.format(Locale.ROOT, format, values);
    }
}
