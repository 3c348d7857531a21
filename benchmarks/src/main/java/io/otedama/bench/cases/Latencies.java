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

    /**
     * Returns a percentile in microseconds: the smallest duration that at least {@code fraction} of the samples do not
     * exceed.
     */
    double micros(double fraction) {
        Collections.sort(values);
        return values.get(Math.max(0, (int) Math.ceil(fraction * values.size()) - 1)) / 1e3;
    }

    /** Adds the minimum, median, 99th percentile and maximum to the result, with the given name as prefix. */
    void report(BenchResult result, String name) {
        result.number(name + "MinMicros", micros(0));
        result.number(name + "P50Micros", micros(0.5));
        result.number(name + "P99Micros", micros(0.99));
        result.number(name + "MaxMicros", micros(1));
    }
}
