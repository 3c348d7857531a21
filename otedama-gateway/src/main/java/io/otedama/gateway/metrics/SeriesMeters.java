package io.otedama.gateway.metrics;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.otedama.spi.MetricsSink;
import java.lang.ref.WeakReference;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.DoubleSupplier;

/**
 * The meters of the status series in one registry. Micrometer ignores a second registration of an ID, which a failed
 * pool's successor makes, or a filter that drops a tag. So a meter reads its newest source, and is removed with its last.
 * Thread-safe.
 */
final class SeriesMeters {
    /** The values are weak too, because each refers to its key. An open series keeps its value alive. */
    private static final Map<MeterRegistry, WeakReference<SeriesMeters>> BY_REGISTRY = new WeakHashMap<>();

    private final MeterRegistry registry;

    /** By the ID that the registry's filters have produced. */
    private final Map<Meter.Id, Deque<DoubleSupplier>> sources = new HashMap<>();

    private SeriesMeters(MeterRegistry registry) {
        this.registry = registry;
    }

    static synchronized SeriesMeters of(MeterRegistry registry) {
        WeakReference<SeriesMeters> known = BY_REGISTRY.get(registry);
        SeriesMeters meters = known == null ? null : known.get();
        if (meters == null) {
            meters = new SeriesMeters(registry);
            BY_REGISTRY.put(registry, new WeakReference<>(meters));
        }
        return meters;
    }

    synchronized MetricsSink.Gauge add(String name, Tags tags, MetricsSink.Series series, DoubleSupplier value) {
        Deque<DoubleSupplier> own = new ConcurrentLinkedDeque<>();
        own.add(value);
        // The meter refers to this object, so that a pool which is never closed does not leave an unknown meter behind.
        Meter meter = series.isCounter()
                ? FunctionCounter.builder(name, own, this::newest)
                        .description(series.description())
                        .tags(tags)
                        .register(registry)
                : Gauge.builder(name, own, this::newest)
                        .description(series.description())
                        .tags(tags)
                        .register(registry);
        Deque<DoubleSupplier> earlier = sources.putIfAbsent(meter.getId(), own);
        if (earlier != null) {
            earlier.add(value);
        }
        AtomicBoolean isClosed = new AtomicBoolean();
        return () -> {
            if (!isClosed.getAndSet(true)) {
                remove(meter, value);
            }
        };
    }

    private double newest(Deque<DoubleSupplier> all) {
        DoubleSupplier source = all.peekLast();
        return source == null ? Double.NaN : source.getAsDouble();
    }

    private synchronized void remove(Meter meter, DoubleSupplier source) {
        Deque<DoubleSupplier> all = sources.get(meter.getId());
        if (all != null && all.remove(source) && all.isEmpty()) {
            sources.remove(meter.getId());
            registry.remove(meter);
        }
    }
}
