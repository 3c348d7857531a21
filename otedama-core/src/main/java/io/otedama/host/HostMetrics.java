package io.otedama.host;

import io.otedama.error.ErrorHandler;
import io.otedama.spi.MetricsSink;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.DoubleSupplier;

/**
 * Wraps the application's metrics sink so that its failures cannot affect shares or blocks. An instrument that throws
 * is reported once and otherwise ignored. A failure to create an instrument propagates at startup. Thread-safe.
 */
public final class HostMetrics implements MetricsSink {
    private final MetricsSink delegate;
    private final ErrorHandler errors;

    /** The names of the instruments that have thrown. */
    private final Set<String> failedInstruments = ConcurrentHashMap.newKeySet();

    public HostMetrics(MetricsSink delegate, ErrorHandler errors) {
        this.delegate = delegate;
        this.errors = errors;
    }

    @Override
    public Counter counter(String name, String description) {
        Counter counter = delegate.counter(name, description);
        return amount -> {
            try {
                counter.add(amount);
            } catch (Throwable e) {
                reportOnce(name, e);
            }
        };
    }

    @Override
    public LatencyRecorder latency(String name, String description) {
        LatencyRecorder recorder = delegate.latency(name, description);
        return nanos -> {
            try {
                recorder.record(nanos);
            } catch (Throwable e) {
                reportOnce(name, e);
            }
        };
    }

    @Override
    public Gauge gauge(String name, String description, DoubleSupplier value) {
        return guarded(name, delegate.gauge(name, description, value));
    }

    /** A series is added while the pool runs, so its failure does not propagate. */
    @Override
    public Gauge series(Series series, DoubleSupplier value) {
        try {
            return guarded(series.name(), delegate.series(series, value));
        } catch (Throwable e) {
            reportOnce(series.name(), e);
            return () -> {};
        }
    }

    private Gauge guarded(String name, Gauge gauge) {
        return () -> {
            try {
                gauge.close();
            } catch (Throwable e) {
                reportOnce(name, e);
            }
        };
    }

    private void reportOnce(String name, Throwable error) {
        if (failedInstruments.add(name)) {
            errors.onError("metrics sink, " + name, error, false);
        }
    }
}
