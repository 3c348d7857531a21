package io.otedama.pool.embed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.otedama.PoolState;
import io.otedama.chain.Network;
import io.otedama.gateway.metrics.MicrometerMetrics;
import io.otedama.metrics.InMemoryMetrics;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.InMemoryJournal;
import io.otedama.spi.ShareJournal;
import io.otedama.test.PoolExtension;
import io.otedama.test.TestPool;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** An application's own registry or sink has the series of {@code /metrics}, so the shipped alerts work on it. */
@ExtendWith(PoolExtension.class)
@Tag(Tags.SLOW)
class HostRegistryIT {
    private static final Path ALERTS = Path.of("../examples/monitoring/alerts.yaml");
    private static final Pattern SELECTOR = Pattern.compile("(?<![:\\w])(otedama_\\w+)(\\{[^}]*})?");

    /** Matches a label with its exact value, or only the label if a regular expression selects its values. */
    private static final Pattern LABEL = Pattern.compile("\\w+=(\"[^\"]*\")?");

    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);

    @Test
    void withoutADashboardEveryShippedAlertHasItsSeries(TestPool kit) throws IOException {
        try (RegtestChain merged = RegtestChain.builder()
                        .network(Network.named("namecoin-regtest").orElseThrow())
                        .build();
                RegtestServer node = RegtestServer.start(merged)) {
            OtedamaBuilder builder = kit.use(Otedama.builder())
                    .merged("namecoin-regtest", coin -> coin.node(node.url()).address(node.newWalletAddress()));
            assertAlertsHaveSeries(kit, builder);
        }
    }

    private void assertAlertsHaveSeries(TestPool kit, OtedamaBuilder builder) throws IOException {
        InMemoryMetrics withoutLabels = new InMemoryMetrics();
        builder.metrics(new MicrometerMetrics(registry)).metrics(withoutLabels);
        Otedama pool = kit.payout("pplns").instance(Otedama.class);

        List<String> series = series(registry.scrape());
        assertThat(SELECTOR.matcher(Files.readString(ALERTS)).results())
                .hasSizeGreaterThan(15)
                .allSatisfy(selector -> assertThat(series.stream().filter(line -> selects(selector, line)))
                        .as(selector.group())
                        .isNotEmpty());
        assertThat(registry.scrape()).contains("otedama_pool_health{probe=\"ready\"} 1.0");
        assertThat(withoutLabels.snapshot().gauges())
                .containsEntry("pool.health.ready", 1.0)
                .containsKeys("component.status.node", "component.fact.disk.freebytes", "build.info");

        pool.close();
        assertThat(registry.scrape()).doesNotContain("otedama_pool_health");
        assertThat(withoutLabels.snapshot().gauges()).isEmpty();
    }

    @Test
    void theRegistryFollowsHealthAndHasExactlyTheSeriesOfTheDashboard(TestPool kit) throws IOException {
        kit.use(Otedama.builder()).metrics(new MicrometerMetrics(registry)).dashboard(0);
        Otedama pool = kit.payout("pplns").instance(Otedama.class);
        kit.miner(kit.address("alice"), "x").mineShares(2);

        pool.pool()
                .addHealth(() ->
                        ComponentHealth.down("users", "unreachable").because("USERS_DOWN", "no database", "Start it."));

        await().untilAsserted(() -> assertThat(registry.scrape())
                .contains(
                        "otedama_trouble{cause=\"no database\",code=\"USERS_DOWN\",component=\"users\",remedy=\"Start it.\"} 1.0")
                .contains("# TYPE otedama_trial_blocks_total counter")
                .doesNotContain("code=\"\""));
        await().untilAsserted(() ->
                assertThat(series(registry.scrape())).containsExactlyInAnyOrderElementsOf(series(scrape(pool))));
        assertThat(scrape(pool)).contains("otedama_pool_health{probe=\"ready\"} 1.0");
    }

    @Test
    void aFailedPoolIsReportedAsNotReadyUntilItIsClosed(TestPool kit) {
        AtomicBoolean isBroken = new AtomicBoolean();
        ShareJournal memory = new InMemoryJournal();
        ShareJournal journal = (ShareJournal) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {ShareJournal.class}, (proxy, method, arguments) -> {
                    if (isBroken.get() && method.getName().equals("append")) {
                        throw new IllegalStateException("broken journal");
                    }
                    return method.invoke(memory, arguments);
                });
        kit.use(Otedama.builder())
                .metrics(new MicrometerMetrics(registry))
                .journal(journal)
                .errorHandler((where, error, fatal) -> {});
        Otedama pool = kit.instance(Otedama.class);

        isBroken.set(true);
        kit.chain().mineBlock();

        assertThat(pool.awaitTermination()).isEqualTo(PoolState.FAILED);
        assertThat(registry.scrape()).contains("otedama_pool_health{probe=\"ready\"} 0.0");
        pool.close();
        assertThat(registry.scrape()).doesNotContain("otedama_pool_health");
    }

    private static boolean selects(MatchResult selector, String series) {
        return series.replaceFirst("\\{.*", "").equals(selector.group(1))
                && LABEL.matcher(Objects.toString(selector.group(2), ""))
                        .results()
                        .allMatch(label -> series.contains(label.group()));
    }

    private static String scrape(Otedama pool) throws IOException {
        try (InputStream body =
                pool.dashboardUrl().orElseThrow().resolve("metrics").toURL().openStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static List<String> series(String scrape) {
        return scrape.lines()
                .filter(line -> line.startsWith("otedama_"))
                .map(line -> line.substring(0, line.lastIndexOf(' ')))
                .toList();
    }
}
