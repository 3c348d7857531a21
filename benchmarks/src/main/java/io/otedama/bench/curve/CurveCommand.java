package io.otedama.bench.curve;

import static io.otedama.bench.run.BenchResult.round;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import io.otedama.bench.load.LoadPlan;
import io.otedama.bench.load.LoadRun;
import io.otedama.bench.load.LoadingCommand;
import io.otedama.bench.load.Measurement;
import io.otedama.bench.load.Pace;
import io.otedama.bench.run.BenchResult;
import io.otedama.bench.run.LatencyHistogram;
import io.otedama.bench.run.ResultFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The {@code curve} command: measures a server's saturation curve, or draws one from a saved report. */
@Command(
        name = "curve",
        description = "Saturates a Stratum V1 server, then loads it at fractions of that rate. Reports latency and"
                + " CPU time for each step, as JSON and as a chart.")
public final class CurveCommand extends LoadingCommand {
    private static final double MIN_SECONDS = 0.1;

    private static final String HEADER =
            "  step   offered/s  accepted/s     p50 µs     p99 µs   p99.9 µs     max µs  µs/share  server    load";

    @Option(
            names = "--steps",
            paramLabel = "P,...",
            description = "Load steps, in percent of the saturation throughput.")
    private String steps = "5,10,20,30,40,50,60,70,80,90,100,110";

    @Option(names = "--first-warmup", paramLabel = "S", description = "Seconds of load before saturation is measured.")
    private double firstWarmup = 10;

    @Option(names = "--warmup", paramLabel = "S", description = "Seconds of load before each step.")
    private double warmup = 2;

    @Option(names = "--seconds", paramLabel = "S", description = "Seconds to measure saturation and each step.")
    private double seconds = 10;

    @Option(
            names = "--svg",
            paramLabel = "FILE",
            converter = ResultFile.class,
            description = "Writes the chart to this SVG file.")
    private @Nullable Path svg;

    @Option(
            names = "--draw",
            paramLabel = "FILE",
            description = "Draws the chart from this JSON report, without generating load.")
    private @Nullable Path draw;

    @Override
    public Integer call() throws IOException {
        JsonNode report = draw == null ? measure() : read(draw);
        if (svg != null) {
            ResultFile.write(svg, output.checked("--draw: ", () -> CurveChart.of(Curve.read(report))));
        }
        return 0;
    }

    private JsonNode measure() throws IOException {
        output.require("--first-warmup", firstWarmup, 0, LoadPlan.MAX_SECONDS);
        output.require("--warmup", warmup, 0, LoadPlan.MAX_SECONDS);
        output.require("--seconds", seconds, MIN_SECONDS, LoadPlan.MAX_SECONDS);
        CurveSteps parsed = output.checked("--steps: ", () -> CurveSteps.parse(steps));
        LoadPlan plan = plan(", or --draw FILE");
        if (!plan.mix().isOnlyGood()) {
            throw output.usageError("--mix: a curve measures accepted shares only; omit this option");
        }
        output.out().println(HEADER);
        return load(plan, (run, benchResult) -> measure(run, parsed, benchResult), result -> {})
                .toJson();
    }

    /**
     * Measures saturation and then each step, all on the same connections. Warms up first, because a cold server would
     * appear to saturate too early.
     */
    private void measure(LoadRun run, CurveSteps percents, BenchResult benchResult) {
        benchResult
                .parameter("steps", percents.toString())
                .parameter("firstWarmupSeconds", firstWarmup)
                .parameter("warmupSeconds", warmup)
                .parameter("seconds", seconds);
        benchResult.number("connect", run.connect().toJson());
        benchResult.number("premineSeconds", round(run.warmUp(Pace.MAX, firstWarmup)));
        Measurement saturated = run.measure(Pace.MAX, seconds);
        print("max", saturated);
        benchResult.number("saturation", saturated.toJson());
        run.requireConnections();
        if (saturated.accepted() == 0) {
            throw new IllegalStateException("the server accepted none of " + saturated.submitted() + " shares"
                    + (saturated.tally().example.isEmpty() ? "" : ": " + saturated.tally().example));
        }
        ArrayNode reports = benchResult.list("steps");
        for (int percent : percents.percents()) {
            run.drain();
            Pace pace = new Pace(saturated.acceptedPerSecond() * percent / 100);
            run.warmUp(pace, warmup);
            Measurement measured = run.measure(pace, seconds);
            print(percent + " %", measured);
            reports.addObject()
                    .put("percentOfSaturation", percent)
                    .put("offeredPerSecond", round(pace.perSecond()))
                    .setAll(measured.toJson());
            run.requireConnections();
        }
        benchResult.number("unanswered", run.drain());
    }

    private void print(String step, Measurement measurement) {
        LatencyHistogram latency = measurement.latency();
        output.out()
                .printf(
                        Locale.ROOT,
                        "%6s %11s %11.0f %10.1f %10.1f %10.1f %10.1f %9.2f %7.2f %7.2f%n",
                        step,
                        measurement.pace(),
                        measurement.acceptedPerSecond(),
                        latency.micros(50),
                        latency.micros(99),
                        latency.micros(99.9),
                        latency.micros(100),
                        measurement.serverMicrosPerShare(),
                        measurement.serverCores(),
                        measurement.generatorCores());
    }

    private JsonNode read(Path reportFile) throws IOException {
        if (hasPlan() || output.hasFile()) {
            throw output.usageError("--draw generates no load: give it with --svg FILE and nothing else");
        }
        if (svg == null) {
            throw output.usageError("--draw FILE needs --svg FILE");
        }
        return output.read("--draw", reportFile);
    }

    /**
     * The load steps of a curve, in ascending order. Immutable.
     *
     * @param percents the load of each step, in percent of the server's maximum throughput
     */
    record CurveSteps(List<Integer> percents) {
        /** The maximum number of steps in one curve. */
        static final int MAX_STEPS = 100;

        /** Ten times the server's saturation throughput. */
        static final int MAX_PERCENT = 1_000;

        /**
         * Parses a list such as {@code 10,50,90}.
         *
         * @throws IllegalArgumentException describing the problem
         */
        static CurveSteps parse(String text) {
            List<Integer> percents = new ArrayList<>();
            int previous = 0;
            for (String part : text.split(",", -1)) {
                int percent = part.trim().matches("\\d{1,4}") ? Integer.parseInt(part.trim()) : 0;
                if (percent < 1 || percent > MAX_PERCENT) {
                    throw new IllegalArgumentException(
                            "'" + part.trim() + "' is not a whole percentage from 1 to " + MAX_PERCENT);
                }
                if (percent <= previous) {
                    throw new IllegalArgumentException(
                            percent + " comes after " + previous + ": steps must ascend, as in 10,50,90");
                }
                percents.add(percent);
                previous = percent;
            }
            if (percents.size() > MAX_STEPS) {
                throw new IllegalArgumentException(percents.size() + " steps are more than " + MAX_STEPS);
            }
            return new CurveSteps(percents);
        }

        @Override
        public String toString() {
            return String.join(",", percents.stream().map(String::valueOf).toList());
        }
    }
}
