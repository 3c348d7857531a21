package io.otedama.metrics;

import io.otedama.annotation.Internal;
import io.otedama.spi.MetricsSink.Gauge;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.DoubleSupplier;

/** Sums all gauges registered under one name, for use by metrics sinks. Thread-safe. */
@Internal
public final class GaugeSum {
    /**
     * The maximum number of open gauges with one name. Exceeding it means that a gauge is registered repeatedly and
     * never closed.
     */
    public static final int MAX_PARTS = 1024;

    private final List<Part> parts = new CopyOnWriteArrayList<>();

    public GaugeSum() {}

    /**
     * Adds a gauge to the sum.
     *
     * @return a handle that removes the gauge when closed
     * @throws IllegalStateException if there are already {@value #MAX_PARTS} gauges
     */
    public Gauge add(DoubleSupplier value) {
        Part part = new Part(value);
        synchronized (parts) {
            if (parts.size() >= MAX_PARTS) {
                throw new IllegalStateException("the limit of " + MAX_PARTS + " gauges with this name is reached");
            }
            parts.add(part);
        }
        return () -> parts.remove(part);
    }

    public boolean isEmpty() {
        return parts.isEmpty();
    }

    /** Returns the sum, or NaN if there are no gauges or none could be read. */
    public double value() {
        double sum = Double.NaN;
        for (Part part : parts) {
            double value = part.read();
            if (!Double.isNaN(value)) {
                sum = Double.isNaN(sum) ? value : sum + value;
            }
        }
        return sum;
    }

    /** One registered gauge. It is compared by identity, because a supplier may be registered twice. */
    private static final class Part {
        private final DoubleSupplier value;

        private Part(DoubleSupplier value) {
            this.value = value;
        }

        private double read() {
            try {
                return value.getAsDouble();
            } catch (RuntimeException e) { // One failing gauge must not hide the others.
                return Double.NaN;
            }
        }
    }
}
