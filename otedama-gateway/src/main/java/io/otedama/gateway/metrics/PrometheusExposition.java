package io.otedama.gateway.metrics;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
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
import io.otedama.internal.Calls;
import io.otedama.spi.ComponentHealth;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Everything that is to be seen at {@code /metrics}, ready to be served: a pool's numbers, its health, its JVM. Give {@link
 * #metrics()} to the pool's builder, and its health to {@link #watch}. Any thread.
 */
public final class PrometheusExposition implements AutoCloseable {
    /** Meters at most, of pool, JVM and host together; what comes later is not shown. */
    public static final int MAX_METERS = 2_048;

    /**
     * Lines of a scrape at most with the meters of this project, comments aside, however many workers there are: what a monitoring
     * system has to store.
     */
    public static final int MAX_SERIES = 2_000;

    /** Of what {@link #scrape()} returns. */
    public static final String CONTENT_TYPE = "text/plain; version=0.0.4; charset=utf-8";

    /** Components and parts that are shown; only parts of the component with the most of them are ever more. */
    static final int MAX_COMPONENTS = 64;

    /** Numeric facts of one component that are shown. */
    private static final int MAX_FACTS = 16;

    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final MicrometerMetrics metrics = new MicrometerMetrics(registry);
    private final JvmGcMetrics collections = new JvmGcMetrics();
    private final MultiGauge probes = rows(
            "otedama.pool.health",
            "1 when the pool is live, ready, started, as an orchestrator understands it; else 0");
    private final MultiGauge status = rows("otedama.component.status", "1 up, 0.5 degraded, 0 down");
    private final MultiGauge facts =
            rows("otedama.component.fact", "numbers that components tell of themselves; the unit ends the fact's name");
    private final MultiGauge troubles =
            rows("otedama.trouble", "what is wrong, and what to do: 1 down, 0.5 degraded, 0 nothing");
    private volatile @Nullable Supplier<PoolHealth> watched;

    /**
     * @param version of the software that runs here
     */
    public PrometheusExposition(String version) {
        registry.config().meterFilter(MeterFilter.maximumAllowableMetrics(MAX_METERS));
        Gauge.builder("otedama.build.info", () -> 1)
                .description("always 1; the version is in the label")
                .tag("version", version)
                .register(registry);
        collections.bindTo(registry);
        new JvmMemoryMetrics().bindTo(registry);
        new JvmThreadMetrics().bindTo(registry);
        new ClassLoaderMetrics().bindTo(registry);
        new ProcessorMetrics().bindTo(registry);
        new FileDescriptorMetrics().bindTo(registry);
        new UptimeMetrics().bindTo(registry);
    }

    private MultiGauge rows(String name, String description) {
        return MultiGauge.builder(name).description(description).register(registry);
    }

    /** Where the pool puts its numbers. */
    public MicrometerMetrics metrics() {
        return metrics;
    }

    /** For meters of the host's own. */
    public MeterRegistry registry() {
        return registry;
    }

    /**
     * Shows a pool's health too, from the next scrape on; of one pool, the last one that was given.
     *
     * @param source asked once a scrape, by the thread that scrapes: {@code pool::health}
     */
    public void watch(Supplier<PoolHealth> source) {
        watched = source;
    }

    /** All numbers of this moment, in Prometheus' text format. Takes some milliseconds: not on an event loop. */
    public String scrape() {
        Optional.ofNullable(watched).ifPresent(this::showHealth);
        return registry.scrape();
    }

    /** Ends what listens to the collector. */
    @Override
    public void close() {
        collections.close();
        registry.close();
    }

    /**
     * Health as numbers: the pool as a whole, each component and part, and each of their facts that is a number. Asked for once a scrape,
     * by one thread at a time.
     *
     * <pre>
     *   otedama_pool_live  _ready  _started        1 or 0
     *   otedama_component_status{component}        1 up, 0.5 degraded, 0 down
     *   otedama_component_fact{component,fact}     freeBytes, height, tipAgeSeconds, ...
     *   otedama_trouble{component,cause,remedy}    1 down, 0.5 degraded; one row of 0 without labels when nothing is wrong
     * </pre>
     */
    private synchronized void showHealth(Supplier<PoolHealth> source) {
        PoolHealth health = source.get();
        probes.register(
                List.of(row("live", health.live()), row("ready", health.ready()), row("started", health.started())),
                true);
        List<MultiGauge.Row<?>> statuses = new ArrayList<>();
        List<MultiGauge.Row<?>> numbers = new ArrayList<>();
        health.components().stream()
                .sorted(Comparator.comparingInt(component -> component.parts().size())) // the largest hides no other
                .forEach(component -> add(component.component(), component, statuses, numbers));
        status.register(statuses, true);
        facts.register(numbers, true);
        List<MultiGauge.Row<?>> wrong = new ArrayList<>();
        health.troubles().stream()
                .limit(MAX_COMPONENTS)
                .forEach(one -> wrong.add(row(one.component(), one.cause(), one.remedy(), 1 - value(one.status()))));
        troubles.register(wrong.isEmpty() ? List.of(row("", "", "", 0)) : wrong, true);
    }

    private static MultiGauge.Row<?> row(String component, String cause, String remedy, double weight) {
        return MultiGauge.Row.of(
                Tags.of("component", component.toLowerCase(Locale.ROOT), "cause", cause, "remedy", remedy), weight);
    }

    private static MultiGauge.Row<?> row(String probe, boolean holds) {
        return MultiGauge.Row.of(Tags.of("probe", probe), holds ? 1 : 0);
    }

    private static void add(
            String name, ComponentHealth health, List<MultiGauge.Row<?>> statuses, List<MultiGauge.Row<?>> numbers) {
        if (statuses.size() >= MAX_COMPONENTS) {
            return;
        }
        String component = name.toLowerCase(Locale.ROOT);
        statuses.add(MultiGauge.Row.of(Tags.of("component", component), value(health.status())));
        int shown = 0;
        for (var fact : health.facts().entrySet()) {
            double number = Calls.parsed(() -> Double.valueOf(fact.getValue())).orElse(Double.NaN); // words
            if (!Double.isNaN(number) && shown++ < MAX_FACTS) {
                numbers.add(MultiGauge.Row.of(Tags.of("component", component, "fact", fact.getKey()), number));
            }
        }
        health.parts().forEach(part -> add(name + "/" + part.component(), part, statuses, numbers));
    }

    private static double value(ComponentHealth.Status status) {
        return switch (status) {
            case UP -> 1;
            case DEGRADED -> 0.5;
            case DOWN -> 0;
        };
    }
}
