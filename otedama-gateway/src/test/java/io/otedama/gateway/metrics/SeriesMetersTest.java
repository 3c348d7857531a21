package io.otedama.gateway.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import io.micrometer.core.instrument.config.MeterFilter;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.otedama.spi.MetricsSink;
import io.otedama.spi.MetricsSink.Gauge;
import io.otedama.spi.MetricsSink.Series;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The status series in a registry that outlives a pool, serves several, or rewrites their tags. */
class SeriesMetersTest {
    private static final Series READY = new Series("pool.health", Map.of("probe", "ready"), "ready", "Probe", false);

    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);

    @Test
    void aNewPoolTakesOverTheSeriesOfAFailedOneThatIsClosedLater() {
        Gauge failed = new MicrometerMetrics(registry).series(READY, () -> 0);
        Gauge successor = new MicrometerMetrics(registry).series(READY, () -> 1);
        assertThat(registry.scrape()).contains("{probe=\"ready\"} 1.0");

        failed.close();
        assertThat(registry.scrape()).contains("{probe=\"ready\"} 1.0");

        successor.close();
        assertThat(registry.scrape()).isEmpty();
    }

    @Test
    void anIssueSurvivesAChangeOfALabelThatTheRegistryDrops() {
        registry.config().meterFilter(MeterFilter.ignoreTags("cause"));
        MetricsSink sink = new MicrometerMetrics(registry);
        Gauge earlier = sink.series(issue("slow"), () -> 0.5);
        sink.series(issue("unreachable"), () -> 1);

        earlier.close();

        assertThat(registry.scrape()).contains("otedama_trouble{code=\"NODE\"} 1.0");
    }

    @Test
    void statusesDoNotAddUp() {
        MetricsSink sink = new MicrometerMetrics(registry);
        sink.series(issue("unreachable"), () -> 1);
        sink.series(issue("unreachable"), () -> 1);

        assertThat(registry.get("otedama.trouble").gauge().value()).isOne();
    }

    @Test
    void taggedPoolsShareACompositeRegistry() {
        registry.config().commonTags("app", "shop");
        CompositeMeterRegistry composite = new CompositeMeterRegistry().add(registry);
        Gauge first = new MicrometerMetrics(composite, Tags.of("pool", "a")).series(READY, () -> 0);
        new MicrometerMetrics(composite, Tags.of("pool", "b")).series(READY, () -> 1);
        assertThat(registry.scrape()).contains("pool=\"a\",probe=\"ready\"} 0.0");

        first.close();

        assertThat(registry.scrape())
                .contains("pool=\"b\",probe=\"ready\"} 1.0")
                .doesNotContain("pool=\"a\"");
    }

    private static Series issue(String cause) {
        return new Series("trouble", Map.of("code", "NODE", "cause", cause), "trouble", "Issues", false);
    }
}
