package io.otedama.bench.load;

import static io.otedama.bench.run.BenchResult.round;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.otedama.bench.run.BenchResult;
import io.otedama.bench.run.LoopbackAddress;
import io.otedama.bench.run.Machine;
import io.otedama.bench.run.ServerProcess;
import io.otedama.bench.run.Waits;
import io.otedama.internal.Columns;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The {@code load} command: generates load on a Stratum server, or compares two reports. */
@Command(
        name = "load",
        description = "Generates miner load on any Stratum server and measures throughput and latency; or compares"
                + " two reports.")
public final class LoadCommand extends LoadingCommand {
    private static final int MILLIS_PER_MINUTE = 60_000;
    private static final long SAMPLE_INTERVAL_NS = TimeUnit.SECONDS.toNanos(5);

    @Option(
            names = "--rate",
            paramLabel = "R",
            description = "Total shares per second, 'max' (each response triggers the next submit) or 'none'.")
    private String rate = "max";

    @Option(names = "--warmup", paramLabel = "S", description = "Seconds.")
    private int warmup = 5;

    @Option(names = "--seconds", paramLabel = "S", description = "Measured.")
    private int seconds = 10;

    @Option(
            names = "--storm",
            paramLabel = "N",
            description = "After the measurement, N more miners connect at once and disconnect.")
    private int storm = 0;

    @Option(
            names = "--storm-rounds",
            paramLabel = "N",
            description = "Number of reconnect storms, with --storm. Default 1.")
    private @Nullable Integer stormRounds;

    @Option(
            names = "--metrics",
            paramLabel = "127.0.0.1:PORT",
            converter = LoopbackAddress.class,
            description =
                    "HTTP address of an Otedama pool, to also read its own share latency metrics during each connection storm.")
    private @Nullable InetSocketAddress metrics;

    @Option(
            names = "--compare",
            paramLabel = "FILE",
            arity = "2",
            description = "Shows two reports side by side, without generating load.")
    private @Nullable List<Path> compare;

    @Override
    public Integer call() throws IOException {
        PrintWriter out = output.out();
        if (compare != null) {
            out.print(ReportTable.compare(
                    output.read("--compare", compare.get(0)), output.read("--compare", compare.get(1))));
            out.flush();
            return 0;
        }
        LoadPlan plan = plan();
        Pace pace = pace();
        load(plan, (run, report) -> run(plan, pace, run, report), report -> out.print(ReportTable.of(report.toJson())));
        return 0;
    }

    private void run(LoadPlan plan, Pace pace, LoadRun run, BenchResult report) {
        report.parameter("rate", pace.toString())
                .parameter("warmupSeconds", warmup)
                .parameter("seconds", seconds);
        report.number("connect", run.connect().toJson());
        double premineSeconds = run.warmUp(pace, warmup);
        if (plan.premine > 0) {
            report.number("premineSeconds", round(premineSeconds));
        }
        ServerProcess server = new ServerProcess(plan.pids());
        Map<Path, Long> sleepsBefore = server.sleepsByThread();
        Map<Path, Long> sleeps = new HashMap<>();
        Measurement measured = run.measure(pace, () -> sampleSleeps(server, sleeps));
        report.number("load", measured.toJson());
        run.requireConnections();
        if (server.isKnown()) {
            long wakeUps = sleeps.entrySet().stream()
                    .mapToLong(thread -> thread.getValue() - sleepsBefore.getOrDefault(thread.getKey(), 0L))
                    .sum();
            report.number("serverThreads", server.sleepsByThread().size())
                    .number("serverWakeUpsPerSecond", round(wakeUps / measured.seconds()))
                    .number("serverCpuMillisPerMinute", round(measured.serverCores() * MILLIS_PER_MINUTE));
            report.number("serverResidentBytes", server.residentBytes())
                    .number("serverPeakResidentBytes", server.peakResidentBytes());
        }
        report.number("fanout", FanoutLog.toJson(run.fanouts().values()));
        if (storm > 0) {
            storm(pace, run, report.list("storms"));
        }
        report.number("unanswered", run.drain());
    }

    /** Waits for the measured period. It samples meanwhile, because a thread's count disappears when the thread ends. */
    private void sampleSleeps(ServerProcess server, Map<Path, Long> sleeps) {
        long endNs = System.nanoTime() + (long) (seconds * 1e9);
        for (long leftNs = endNs - System.nanoTime(); leftNs > 0; leftNs = endNs - System.nanoTime()) {
            Waits.untilNs(System.nanoTime() + Math.min(leftNs, SAMPLE_INTERVAL_NS));
            sleeps.putAll(server.sleepsByThread());
        }
    }

    private void storm(Pace pace, LoadRun run, ArrayNode storms) {
        for (int round = 0; round < stormRounds(); round++) {
            ShareLatencies before = metrics == null ? null : ShareLatencies.of(metrics);
            LoadRun.Storm result = run.storm(pace, storm);
            ObjectNode node = storms.addObject();
            if (metrics != null && before != null) {
                node.put("poolP99AtMostMillis", ShareLatencies.of(metrics).p99MillisSince(before));
            }
            node.set("newcomers", result.crowd().toJson());
            node.set("established", result.established().toJson());
        }
    }

    private int stormRounds() {
        return stormRounds == null ? 1 : stormRounds;
    }

    private LoadPlan plan() {
        output.require("--warmup", warmup, 0, LoadPlan.MAX_SECONDS);
        output.require("--seconds", seconds, 1, LoadPlan.MAX_SECONDS);
        output.require("--storm", storm, 0, LoadPlan.MAX_CONNECTIONS);
        output.require("--storm-rounds", stormRounds(), 1, 100);
        if ((stormRounds != null || metrics != null) && storm == 0) {
            throw output.usageError(
                    (metrics == null ? "--storm-rounds" : "--metrics") + " has no effect without --storm");
        }
        LoadPlan plan = plan("");
        Machine.checkOpenFiles("--storm", plan.connections + storm, output.usageErrorHandler());
        return plan;
    }

    private Pace pace() {
        if (rate.equals("max")) {
            return Pace.MAX;
        }
        if (rate.equals("none")) {
            return Pace.NONE;
        }
        if (!rate.matches("[1-9]\\d{0,7}") || Integer.parseInt(rate) > LoadPlan.MAX_RATE) {
            throw output.usageError("--rate: '" + rate + "' is neither max nor none nor 1 to " + LoadPlan.MAX_RATE);
        }
        return new Pace(Integer.parseInt(rate));
    }

    /**
     * The share latency histogram from Otedama's Prometheus metrics, measured from decoding to the response. Unlike the
     * generator's timings, it excludes delays in the generator itself.
     *
     * @param upTo cumulative share counts by upper bound in seconds, since the pool started
     */
    record ShareLatencies(TreeMap<Double, Long> upTo) {
        private static final Pattern BUCKET = Pattern.compile(
                "(?m)^otedama_stratum_share_latency_seconds_bucket\\{.*le=\"([^\"]+)\".*} ([0-9.eE+]+)$");
        private static final int TIMEOUT_MILLIS = 10_000;
        private static final double MILLIS_PER_SECOND = 1e3;

        /**
         * Scrapes the histogram.
         *
         * @param pool the pool's HTTP address
         * @throws IllegalStateException if the server is not Otedama
         */
        static ShareLatencies of(InetSocketAddress pool) {
            try {
                URLConnection page = URI.create("http://127.0.0.1:" + pool.getPort() + "/metrics")
                        .toURL()
                        .openConnection();
                page.setConnectTimeout(TIMEOUT_MILLIS);
                page.setReadTimeout(TIMEOUT_MILLIS);
                try (InputStream in = page.getInputStream()) {
                    return read(new String(in.readAllBytes(), StandardCharsets.UTF_8));
                }
            } catch (IOException e) {
                throw new UncheckedIOException("--metrics: " + e.getMessage(), e);
            }
        }

        static ShareLatencies read(String page) {
            TreeMap<Double, Long> counts = new TreeMap<>();
            Matcher bucket = BUCKET.matcher(page);
            while (bucket.find()) {
                double seconds =
                        bucket.group(1).equals("+Inf") ? Double.POSITIVE_INFINITY : Double.parseDouble(bucket.group(1));
                counts.merge(seconds, (long) Double.parseDouble(bucket.group(2)), Long::sum);
            }
            if (counts.isEmpty()) {
                throw new IllegalStateException("--metrics: the page contains no Otedama share metrics");
            }
            return new ShareLatencies(counts);
        }

        /**
         * Returns an upper bound in milliseconds for the p99 since an earlier reading; -1 if there were no shares, or
         * if the p99 is above the highest finite bucket.
         */
        double p99MillisSince(ShareLatencies before) {
            long shares = upTo.lastEntry().getValue() - before.upTo.lastEntry().getValue();
            for (Map.Entry<Double, Long> bucket : upTo.entrySet()) {
                double seconds = bucket.getKey();
                long within = bucket.getValue() - before.upTo.getOrDefault(seconds, 0L);
                if (shares > 0 && within >= 0.99 * shares && seconds < Double.POSITIVE_INFINITY) {
                    return seconds * MILLIS_PER_SECOND;
                }
            }
            return -1;
        }
    }

    /** Formats one report, or two side by side, as a text table with one line per number. */
    static final class ReportTable {
        private ReportTable() {}

        /** Formats a report with one line per value: its JSON path, then the value. */
        static String of(JsonNode report) {
            List<List<String>> rows = new ArrayList<>();
            flatten("", report, (name, value) -> rows.add(List.of(name, value.asText())));
            return String.join("\n", Columns.align(rows, "ll")) + "\n";
        }

        /**
         * Formats two reports side by side, with the ratio b / a where both have a number; -1 means not measured. Host,
         * date and plan details are omitted where they are equal.
         */
        static String compare(JsonNode a, JsonNode b) {
            JsonNode missing = TextNode.valueOf("-");
            Map<String, JsonNode[]> pairs = new TreeMap<>();
            flatten("", a, (name, value) -> pairs.put(name, new JsonNode[] {value, missing}));
            flatten(
                    "",
                    b,
                    (name, value) -> pairs.computeIfAbsent(name, only -> new JsonNode[] {missing, missing})[1] = value);
            List<List<String>> rows = new ArrayList<>(List.of(List.of("", "a", "b", "b/a")));
            pairs.forEach((name, pair) -> {
                boolean hasRatio = pair[0].doubleValue() > 0 && pair[1].isNumber() && pair[1].doubleValue() >= 0;
                String ratio = String.format(Locale.ROOT, "%.3f", pair[1].doubleValue() / pair[0].doubleValue());
                if (hasRatio || !pair[0].equals(pair[1])) {
                    rows.add(List.of(name, pair[0].asText(), pair[1].asText(), hasRatio ? ratio : ""));
                }
            });
            return String.join("\n", Columns.align(rows, "lrrr")) + "\n";
        }

        private static void flatten(String path, JsonNode node, BiConsumer<String, JsonNode> consumer) {
            if (node.isArray()) {
                for (int i = 0; i < node.size(); i++) {
                    flatten(path + "[" + i + "]", node.get(i), consumer);
                }
            } else if (node.isObject()) {
                node.forEachEntry((name, value) -> flatten(path.isEmpty() ? name : path + "." + name, value, consumer));
            } else {
                consumer.accept(path, node);
            }
        }
    }
}
