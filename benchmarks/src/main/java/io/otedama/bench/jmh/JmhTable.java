package io.otedama.bench.jmh;

import io.otedama.internal.Columns;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.function.ToDoubleBiFunction;
import java.util.stream.Collectors;

/**
 * Formats JMH results as a table. Each line shows the ratio to every baseline of the same suite and parameters, in
 * wall-clock time and in CPU time.
 *
 * <pre>
 *   benchmark                         score  error  unit    cpu ns/op  B/op  ratio       cpu ratio
 *   ShareCheckBenchmark.baselineJdk   401.2    1.5  ops/ms     2492.5   0.0
 *   ShareCheckBenchmark.check         389.1    2.0  ops/ms     2570.0   0.0  0.97 x jdk  0.97 x jdk
 * </pre>
 */
record JmhTable(List<JmhScore> scores) {
    private static final List<String> HEADER =
            List.of("benchmark", "score", "error", "unit", "cpu ns/op", "B/op", "ratio", "cpu ratio");
    /** Returns the header and one line for each score, without line terminators. */
    List<String> lines() {
        List<List<String>> rows = new ArrayList<>();
        rows.add(HEADER);
        scores.forEach(score -> rows.add(row(score)));
        return Columns.align(rows, "lrrlrrll");
    }

    private List<String> row(JmhScore score) {
        String parameters = score.parameters().isEmpty()
                ? ""
                : new TreeMap<>(score.parameters())
                        .entrySet().stream().map(Object::toString).collect(Collectors.joining(",", "[", "]"));
        return List.of(
                score.suite() + "." + score.method() + parameters,
                number(score.score()),
                Double.isNaN(score.error()) ? "" : number(score.error()),
                score.unit(),
                score.cpuNsPerOperation() == null ? "" : number(score.cpuNsPerOperation()),
                score.bytesPerOperation() == null ? "" : String.format(Locale.ROOT, "%.1f", score.bytesPerOperation()),
                ratios(score, JmhScore::speedupOver),
                ratios(score, JmhScore::cpuSpeedupOver));
    }

    /** Formats the ratios to all baselines. Empty for a baseline, or for a benchmark without one. */
    String ratios(JmhScore score, ToDoubleBiFunction<JmhScore, JmhScore> ratio) {
        return score.isBaseline()
                ? ""
                : scores.stream()
                        .filter(score::isComparableTo)
                        .filter(baseline -> !Double.isNaN(ratio.applyAsDouble(score, baseline)))
                        .map(baseline -> factor(ratio.applyAsDouble(score, baseline)) + " x " + baseline.baselineName())
                        .collect(Collectors.joining(", "));
    }

    private static String factor(double ratio) {
        return String.format(Locale.ROOT, ratio < 0.1 ? "%.2g" : "%.2f", ratio);
    }

    private static String number(double value) {
        return String.format(Locale.ROOT, value != 0 && Math.abs(value) < 10 ? "%.4f" : "%.1f", value);
    }
}
