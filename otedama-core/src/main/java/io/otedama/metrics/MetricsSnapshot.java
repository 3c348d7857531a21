package io.otedama.metrics;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * The values of all metrics at one point in time. Immutable.
 *
 * @param counters counts since the pool started, by name, sorted
 * @param latencies distributions since the pool started, by name, sorted
 * @param gauges current gauge values, sorted by name
 */
public record MetricsSnapshot(
        Map<String, Long> counters, Map<String, LatencySnapshot> latencies, Map<String, Double> gauges) {
    public MetricsSnapshot {
        counters = Collections.unmodifiableMap(new TreeMap<>(counters));
        latencies = Collections.unmodifiableMap(new TreeMap<>(latencies));
        gauges = Collections.unmodifiableMap(new TreeMap<>(gauges));
    }
}
