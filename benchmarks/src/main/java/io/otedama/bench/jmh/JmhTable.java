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
    private static final List<String> HEAD =
            List.of("benchmark", "score", "error", "unit", "cpu ns/op", "B/op", "ratio", "cpu ratio");
    /** Returns the header and one line for each score, without line terminators. */
    List<String> lines() {
        List<List<String>> rows = new ArrayList<>();
        rows.add(HEAD);
        scores.forEach(score -> rows.add(row(score)));
        return Columns.align(rows, "lrrlrrll");
    }

    private List<String> row(JmhScore s) {
        String parameters = s.parameters().isEmpty()
                ? ""
                : new TreeMap<>(s.parameters())
                        .entrySet().stream().map(Object::toString).collect(Collectors.joining(",", "[", "]"));
        return List.of(
                s.suite() + "." + s.method() + parameters,
                number(s.score()),
                Double.isNaN(s.error()) ? "" : number(s.error()),
                s.unit(),
                s.cpuNsPerOperation() == null ? "" : number(s.cpuNsPerOperation()),
                s.bytesPerOperation() == null ? "" : String.format(Locale.ROOT, "%.1f", s.bytesPerOperation()),
                ratios(s, JmhScore::timesAsFastAs),
                ratios(s, JmhScore::timesAsCheapAs));
    }

    /** Formats the ratios to all baselines. Empty for a baseline, or for a benchmark without one. */
    String ratios(JmhScore score, ToDoubleBiFunction<JmhScore, JmhScore> ratio) {
        return score.isBaseline()
                ? ""
                : scores.stream()
                        .filter(score::isMeasuredBy)
                        .filter(b -> !Double.isNaN(ratio.applyAsDouble(score, b)))
                        .map(b -> String.format(
                                Locale.ROOT, "%.2f x %s", ratio.applyAsDouble(score, b), b.baselineName()))
                        .collect(Collectors.joining(", "));
    }

    private static String number(double value) {
        return String.format(Locale.ROOT, value != 0 && Math.abs(value) < 10 ? "%.4f" : "%.1f", value);
    }
}
