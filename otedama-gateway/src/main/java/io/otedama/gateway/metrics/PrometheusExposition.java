package io.otedama.gateway.metrics;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.jvm.ClassLoaderMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.FileDescriptorMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.core.instrument.config.MeterFilter;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.otedama.PoolHealth;
import io.otedama.internal.Log;
import io.otedama.watch.status.StatusMetrics;
import io.otedama.watch.status.StatusSeries;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The content of {@code /metrics}: the pool's metrics, its health and the JVM's metrics in the Prometheus text format. Pass
 * {@link #metrics()} to the pool's builder, and the pool's health to {@link #watch}. Thread-safe.
 */
public final class PrometheusExposition implements AutoCloseable {
    /** The maximum number of meters of pool, JVM and application together. Further ones are not exported. */
    public static final int MAX_METERS = 2_048;

    /** An upper bound on the time series that Otedama's own meters produce, regardless of the number of workers. */
    public static final int MAX_SERIES = 2_000;

    /** The content type of {@link #scrape()}. */
    public static final String CONTENT_TYPE = "text/plain; version=0.0.4; charset=utf-8";

    private static final Log LOG = Log.of(PrometheusExposition.class);

    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final MicrometerMetrics metrics = new MicrometerMetrics(registry, Tags.empty(), false);
    private final StatusMetrics status;
    private volatile @Nullable Supplier<PoolHealth> healthSource;

    /** Null until the JVM's metrics are bound. Guarded by this. */
    private @Nullable JvmGcMetrics gcMetrics;

    /**
     * Creates a registry. The JVM's metrics join it at the first {@link #scrape()} or {@link #registry()}, because loading JMX
     * would slow the start of every pool, scraped or not.
     *
     * @param version the software version, exported as a label
     */
    public PrometheusExposition(String version) {
        registry.config().meterFilter(MeterFilter.maximumAllowableMetrics(MAX_METERS));
        status = new StatusMetrics(
                new MicrometerMetrics(registry),
                () -> status(version),
                (where, error, fatal) -> LOG.warn("Could not export the pool's health as metrics", error));
        status.refresh();
    }

    private synchronized void bindJvmMetrics() {
        if (gcMetrics != null || registry.isClosed()) {
            return;
        }
        gcMetrics = new JvmGcMetrics();
        gcMetrics.bindTo(registry);
        new JvmMemoryMetrics().bindTo(registry);
        new JvmThreadMetrics().bindTo(registry);
        new ClassLoaderMetrics().bindTo(registry);
        new ProcessorMetrics().bindTo(registry);
        new FileDescriptorMetrics().bindTo(registry);
        new UptimeMetrics().bindTo(registry);
    }

    private StatusSeries status(String version) {
        StatusSeries series = StatusSeries.none().addVersion(version);
        Supplier<PoolHealth> source = healthSource;
        return source == null ? series : series.addHealth(source.get());
    }

    /** Returns the sink to pass to the pool's builder. */
    public MicrometerMetrics metrics() {
        return metrics;
    }

    /** Returns the registry, to which the application can add its own meters. */
    public MeterRegistry registry() {
        bindJvmMetrics();
        return registry;
    }

    /**
     * Also exports a pool's health, from the next scrape on. A later call replaces the source.
     *
     * @param source called once per scrape on the scraping thread, typically {@code pool::health}
     */
    public void watch(Supplier<PoolHealth> source) {
        healthSource = source;
    }

    /**
     * Returns all current metrics in the Prometheus text format. It takes a few milliseconds, so do not call it on an event
     * loop.
     */
    public String scrape() {
        bindJvmMetrics();
        status.refresh();
        return registry.scrape();
    }

    /** Removes the garbage collection listeners. */
    @Override
    public synchronized void close() {
        if (gcMetrics != null) {
            gcMetrics.close();
        }
        registry.close();
    }
}
