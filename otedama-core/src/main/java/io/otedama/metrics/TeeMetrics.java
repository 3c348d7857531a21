package io.otedama.metrics;

import io.otedama.annotation.Internal;
import io.otedama.spi.MetricsSink;
import java.util.function.DoubleSupplier;

/** A metrics sink that forwards every update to two sinks: the pool's own and the application's. Thread-safe. */
@Internal
public final class TeeMetrics implements MetricsSink {
    private final MetricsSink first;
    private final MetricsSink second;

    public TeeMetrics(MetricsSink first, MetricsSink second) {
        this.first = first;
        this.second = second;
    }

    @Override
    public Counter counter(String name, String description) {
        Counter one = first.counter(name, description);
        Counter other = second.counter(name, description);
        return amount -> {
            one.add(amount);
            other.add(amount);
        };
    }

    @Override
    public LatencyRecorder latency(String name, String description) {
        LatencyRecorder one = first.latency(name, description);
        LatencyRecorder other = second.latency(name, description);
        return nanos -> {
            one.record(nanos);
            other.record(nanos);
        };
    }

    @Override
    public Gauge gauge(String name, String description, DoubleSupplier value) {
        return both(first.gauge(name, description, value), second.gauge(name, description, value));
    }

    @Override
    public Gauge series(Series series, DoubleSupplier value) {
        return both(first.series(series, value), second.series(series, value));
    }

    private static Gauge both(Gauge one, Gauge other) {
        return () -> {
            one.close();
            other.close();
        };
    }
}
