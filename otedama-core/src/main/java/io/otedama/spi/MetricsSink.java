package io.otedama.spi;

import java.util.Map;
import java.util.function.DoubleSupplier;

/**
 * The destination of a pool's metrics; implement it to connect a monitoring system. Instruments are created once at
 * startup, except for a {@link #series}. Updating one must be thread-safe and must not block or allocate. Names are fixed, lower case and separated
 * by dots, and never contain client input. The unit follows from the method, so adapters can apply their own
 * conventions.
 *
 * <p>An instrument should not throw. If it does, its value becomes unreliable but the pool keeps running.
 */
public interface MetricsSink {
    /** Returns the counter with this name, creating it if necessary. */
    Counter counter(String name, String description);

    /** Returns the recorder of durations with this name, creating it if necessary. */
    LatencyRecorder latency(String name, String description);

    /**
     * Registers a gauge, which is read on demand. Gauges with the same name are summed, for example the connections of
     * two front ends.
     *
     * @param value may be called on any thread until the gauge is closed, and must not block; an exception counts as no
     *     value
     * @return a handle that unregisters the gauge, so that a long-lived sink does not retain a closed pool
     */
    Gauge gauge(String name, String description, DoubleSupplier value);

    /**
     * Registers one labelled series of the pool's status, such as the health of a component. The pool adds and closes
     * these while it runs, from any thread. The default registers a {@link #gauge} under the series' flat name.
     *
     * @param value as for a gauge
     */
    default Gauge series(Series series, DoubleSupplier value) {
        return gauge(series.flatName(), series.description(), value);
    }

    /**
     * One series of a metric that has labels.
     *
     * @param name the metric's name, such as {@code pool.health}
     * @param labels such as {@code probe=ready}; all series of a metric have the same keys
     * @param flatName the name for a sink without labels, such as {@code pool.health.ready}
     * @param description what the metric measures
     * @param isCounter whether the value is a total that only grows
     */
    record Series(String name, Map<String, String> labels, String flatName, String description, boolean isCounter) {
        /** Copies the labels. */
        public Series {
            labels = Map.copyOf(labels);
        }
    }

    /** Counts events. */
    interface Counter {
        /** Increases the 64-bit count. Any thread may call it, and it must not block. */
        void add(long amount);

        /** Increases the count by one. */
        default void increment() {
            add(1);
        }
    }

    /** Records durations. */
    interface LatencyRecorder {
        /**
         * Records one duration.
         *
         * @param nanos the duration; a negative value, caused by a clock step, counts as 0
         */
        void record(long nanos);
    }

    /** The registration of a gauge. */
    interface Gauge extends AutoCloseable {
        /** Unregisters the gauge. Idempotent. */
        @Override
        void close();
    }
}
