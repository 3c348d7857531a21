package io.otedama.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.otedama.PoolHealth;
import io.otedama.PoolState;
import io.otedama.event.PoolEvent;
import io.otedama.gateway.http.ApiRoute;
import io.otedama.gateway.http.PublicAccess;
import io.otedama.gateway.remote.PoolReporter;
import io.otedama.gateway.remote.ReportedPool;
import io.otedama.gateway.view.PoolSource;
import io.otedama.gateway.view.SourceView;
import io.otedama.spi.AccountIssue;
import io.otedama.spi.ComponentHealth;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.math.BigDecimal;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A gateway that has only a pool's store and reports gives the same responses as the pool's own gateway. */
class ReportedPoolTest {
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    private final MemoryReports reports = new MemoryReports();
    private final GatewayRig own = GatewayRig.open(PublicAccess.POOL);
    private final PoolReporter reporter = new PoolReporter(own.source, reports, own.gateway::about);
    private final ReportedPool reported = new ReportedPool(own.pool.store, reports);
    private final GatewayRig other = GatewayRig.before(reported);

    @BeforeEach
    void start() {
        reporter.start();
        reported.start();
        await().atMost(PATIENCE)
                .until(() -> !reported.elsewhere().orElseThrow().address().isEmpty()
                        && !reported.snapshot().workers().isEmpty());
        await().atMost(PATIENCE)
                .until(() -> other.getAs(own.adminKey, "/api/v1/miners").statusCode() == 200);
    }

    @AfterEach
    void close() {
        other.close();
        reported.close();
        reporter.close();
        own.close();
    }

    private static String path(ApiRoute route) {
        return route.path()
                .replace("{hash}", RigPool.shared().mature.toString())
                .replace("{account}", RigPool.ALICE)
                .replace("{address}", RigPool.ALICE)
                .replace("{name}", GatewayRig.encode(RigPool.ALICE_RIG));
    }

    /** Removes the fields that can change between two requests to the same gateway. */
    private static void removeMoments(JsonNode node) {
        if (node instanceof ObjectNode object) {
            object.remove(List.of(
                    "hashrate",
                    "totalHashRate",
                    "blockSeconds",
                    "dayEarnings",
                    "health",
                    "facts",
                    "jobAt",
                    "workAgeSeconds",
                    "id",
                    "uptime"));
        }
        for (Iterator<JsonNode> parts = node.elements(); parts.hasNext(); ) {
            removeMoments(parts.next());
        }
    }

    private static JsonNode lasting(HttpResponse<String> answer) {
        JsonNode json = GatewayRig.json(answer);
        removeMoments(json);
        return json;
    }

    @Test
    void everyRouteThatReadsAnswersTheSame() {
        int compared = 0;
        for (ApiRoute route : own.gateway.routes()) {
            if (!route.isRead()
                    || route.permission().isAdmin()
                    || !route.path().startsWith("/api/")
                    || isOfTheMoment(route)) {
                continue;
            }
            await(route.path())
                    .atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(lasting(other.getAs(own.adminKey, path(route))))
                            .isEqualTo(lasting(own.getAs(own.adminKey, path(route)))));
            compared++;
        }
        assertThat(compared).isGreaterThan(15);
    }

    private static boolean isOfTheMoment(ApiRoute route) {
        return Stream.of("/components", "/events", "{name}/hashrate").anyMatch(route.path()::endsWith);
    }

    @Test
    void keysOfThePoolAreGoodAndOrdersAreSentThere() {
        assertThat(other.get("/api/v1/miners").statusCode()).isEqualTo(401);
        assertThat(other.getAs(own.adminKey.replaceFirst(".$", "!"), "/api/v1/miners")
                        .statusCode())
                .isEqualTo(401);
        HttpResponse<String> order = other.send("POST", "/api/v1/admin/drain", own.adminKey, null);
        assertThat(order.statusCode()).isEqualTo(405);
        assertThat(order.body()).contains("http://127.0.0.1:" + own.port());
        assertThat(reported.elsewhere().orElseThrow().credentials())
                .doesNotContain(own.adminKey.substring(own.adminKey.lastIndexOf('_')))
                .doesNotContain("\"d\"");
    }

    @Test
    void upstreamPoolsAreShown() {
        SourceView.Shares shares = new SourceView.Shares(9, 3, 1, 0, 2, 4, 5);
        SourceView.Earnings earnings = new SourceView.Earnings(1_000, 98.5);
        own.source.sources = List.of(
                new SourceView("big", "ACTIVE", null, 1, 70, 99.5, new BigDecimal("0.25"), shares, earnings),
                new SourceView("own", "DOWN", "no template", 2, 1, 0.5, null, null, null));

        await().atMost(PATIENCE).until(reported::sources, own.source.sources::equals);
        assertThat(other.get("/api/v1/upstreams").body()).contains("\"name\":\"big\"", "\"yieldPercent\":98.5");
    }

    @Test
    void aFailedOutcomeCheckIsShownToTheAffectedMinerOnly() {
        String page = "/api/v1/miners/" + RigPool.ALICE;
        List<AccountIssue> late = List.of(new AccountIssue(AccountIssue.Kind.OVERDUE, 150_000_000, List.of()));
        own.source.issues = Map.of(RigPool.ALICE, late);
        await().atMost(PATIENCE)
                .until(() -> other.getAs(own.adminKey, page).body().contains("Your payout of 1.5 BTC is overdue"));

        own.source.issues = Map.of("somebody else", late);
        await().atMost(PATIENCE)
                .until(() -> other.getAs(own.adminKey, page).body().contains("\"notices\":[]"));
    }

    @Test
    void aPoolThatIsSilentIsNotReady() {
        assertThat(reported.health().ready()).isTrue();
        assertThat(other.get("/health/ready").statusCode()).isEqualTo(200);
        try (ReportedPool unknown = new ReportedPool(own.pool.store, new MemoryReports())) {
            unknown.start();
            assertThat(unknown.health().ready()).isFalse();
        }
    }

    @Test
    void aDiskThatHangsIsReportedThoughTheBooksDoNotAnswer() {
        ComponentHealth hangs = ComponentHealth.down("journal", "for 3 s").because("it hangs", "Look at it.");
        PoolHealth health = new PoolHealth(PoolState.RUNNING, true, true, false, List.of(), List.of(hangs));
        CompletableFuture<Object> books = new CompletableFuture<>();
        PoolSource pool = (PoolSource) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {PoolSource.class},
                (self, method, arguments) -> switch (method.getName()) {
                    case "health" -> health;
                    case "snapshot" -> books.join();
                    default -> method.invoke(own.source, arguments);
                });
        MemoryReports store = new MemoryReports();
        try (PoolReporter telling = new PoolReporter(pool, store, own.gateway::about);
                ReportedPool heard = new ReportedPool(own.pool.store, store)) {
            telling.start();
            heard.start();

            await().untilAsserted(() -> assertThat(heard.health().troubles()).containsAll(health.troubles()));
        } finally {
            books.cancel(false);
        }
    }

    private String told() throws IOException {
        byte[] report = reports.newest("now", 0).orElseThrow().content();
        try (GZIPInputStream text = new GZIPInputStream(new ByteArrayInputStream(report))) {
            return new String(text.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void whoReadsTheStoreLearnsNoAddressOfAMiner() {
        reporter.onEvent(new PoolEvent.Banned(1, "203.0.113.7", 2, "for a test"));
        reporter.onEvent(new PoolEvent.StateChanged(3, "TESTED"));
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(told()).contains("TESTED").doesNotContain("203.0.113.7"));
    }

    @Test
    void ordersAreSentWhereThePoolCanBeReached() {
        assertThat(GatewayAssembly.describeLocation("")).isEmpty();
        assertThat(GatewayAssembly.describeLocation("http://192.0.2.1:8080")).isEqualTo(" at http://192.0.2.1:8080");
        assertThat(GatewayAssembly.describeLocation("https://0.0.0.0:8080"))
                .isEqualTo(" at port 8080 of the pool's host (https)");
        assertThat(GatewayAssembly.describeLocation("http://[::1]:8080")).contains("only from the pool's host");
    }
}
