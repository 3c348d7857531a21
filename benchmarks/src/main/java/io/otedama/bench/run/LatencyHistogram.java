package io.otedama.bench.run;

import static io.otedama.bench.run.BenchResult.round;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;

/** A latency histogram in nanoseconds with three significant digits, capped at one hour. Not thread-safe. */
public final class LatencyHistogram extends Histogram {
    private static final long serialVersionUID = 1L;
    private static final long MAX_NS = TimeUnit.HOURS.toNanos(1);
    private static final double NS_PER_MICRO = 1e3;

    public LatencyHistogram() {
        super(1_000, MAX_NS, 3);
    }

    /**
     * Records a latency several times. A negative value counts as zero, because two clock readings may be taken in
     * reverse order.
     */
    public void add(long nanos, long count) {
        recordValueWithCount(Math.max(0, Math.min(MAX_NS, nanos)), count);
    }

    /** Returns a percentile in microseconds. */
    public double micros(double percent) {
        return getValueAtPercentile(percent) / NS_PER_MICRO;
    }

    /** Returns the usual percentiles, in microseconds. */
    public ObjectNode toJson() {
        ObjectNode node = BenchResult.object().put("count", getTotalCount());
        if (getTotalCount() > 0) {
            node.put("mean", round(getMean() / NS_PER_MICRO));
            node.put("p50", round(micros(50)));
            node.put("p90", round(micros(90)));
            node.put("p99", round(micros(99)));
            node.put("p999", round(micros(99.9)));
            node.put("max", round(micros(100)));
        }
        return node;
    }
}
