package io.otedama.bench.cases;

import io.otedama.bench.run.BenchResult;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Records every duration, in nanoseconds, and computes exact percentiles. Not thread-safe. */
final class Latencies {
    private final List<Long> values = new ArrayList<>();

    void add(long nanos) {
        values.add(nanos);
    }

    /** The smallest duration that at least {@code fraction} of all do not exceed, microseconds. */
    double micros(double fraction) {
        Collections.sort(values);
        return values.get(Math.max(0, (int) Math.ceil(fraction * values.size()) - 1)) / 1e3;
    }

    /** Minimum, median, 99th percentile and maximum under names that begin so. */
    void report(BenchResult result, String name) {
        result.number(name + "MinMicros", micros(0));
        result.number(name + "P50Micros", micros(0.5));
        result.number(name + "P99Micros", micros(0.99));
        result.number(name + "MaxMicros", micros(1));
    }
}
