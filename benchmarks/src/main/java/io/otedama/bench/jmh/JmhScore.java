package io.otedama.bench.jmh;

import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.results.RunResult;

/**
 * The result of one benchmark with one set of parameters.
 *
 * @param suite simple name of the benchmark class
 * @param method the benchmark method
 * @param parameters by name; only those of the benchmark's own states
 * @param isRate true for operations per time (higher is better), false for time per operation
 * @param score in {@code unit}
 * @param error half of the 99.9 % confidence interval; NaN with one iteration
 * @param unit as JMH prints it, such as {@code ops/ms}
 * @param cpuNsPerOperation CPU time of all threads; null if it was not measured
 * @param bytesPerOperation allocated by all threads; null if it was not measured
 */
record JmhScore(
        String suite,
        String method,
        Map<String, String> parameters,
        boolean isRate,
        double score,
        double error,
        String unit,
        @Nullable Double cpuNsPerOperation,
        @Nullable Double bytesPerOperation) {
    private static final String BASELINE = "baseline";
    private static final String ALLOCATED = "gc.alloc.rate.norm";

    static JmhScore of(RunResult result) {
        BenchmarkParams params = result.getParams();
        Map<String, String> parameters = new TreeMap<>();
        params.getParamsKeys().forEach(key -> parameters.put(key, params.getParam(key)));
        String name = params.getBenchmark();
        int dot = name.lastIndexOf('.');
        String type = name.substring(0, dot);
        Result<?> primary = result.getPrimaryResult();
        return new JmhScore(
                type.substring(type.lastIndexOf('.') + 1),
                name.substring(dot + 1),
                parameters,
                primary.getScoreUnit().startsWith("ops/"),
                primary.getScore(),
                primary.getScoreError(),
                primary.getScoreUnit(),
                secondary(result, CpuTimeProfiler.LABEL),
                secondary(result, ALLOCATED));
    }

    private static @Nullable Double secondary(RunResult result, String name) {
        Result<?> found = result.getSecondaryResults().get(name);
        return found == null ? null : found.getScore();
    }

    boolean isBaseline() {
        return method.startsWith(BASELINE);
    }

    /** Returns the baseline's name, taken from its method: {@code jdk} for {@code baselineJdk}. */
    String baselineName() {
        String rest = method.substring(BASELINE.length());
        return rest.isEmpty() ? BASELINE : Character.toLowerCase(rest.charAt(0)) + rest.substring(1);
    }

    /**
     * Returns whether the given score is a baseline for this one: same suite, mode and unit, and the same parameters or
     * a subset of them.
     */
    boolean isComparableTo(JmhScore baseline) {
        return baseline.isBaseline()
                && suite.equals(baseline.suite)
                && isRate == baseline.isRate
                && unit.equals(baseline.unit)
                && parameters.entrySet().containsAll(baseline.parameters.entrySet());
    }

    /** Returns the speedup over the other score. Greater than 1 is better, whatever the unit. */
    double speedupOver(JmhScore other) {
        return isRate ? score / other.score : other.score / score;
    }

    /** Returns the speedup in CPU time; NaN if it was not measured. */
    double cpuSpeedupOver(JmhScore other) {
        return cpuNsPerOperation == null || other.cpuNsPerOperation == null
                ? Double.NaN
                : other.cpuNsPerOperation / cpuNsPerOperation;
    }
}
