package io.otedama.gateway.route;

import io.otedama.gateway.auth.Scope;
import io.otedama.gateway.http.ApiRequest;
import io.otedama.gateway.http.ApiRoute;
import io.otedama.gateway.http.Permission;
import io.otedama.gateway.http.PublicAccess;
import io.otedama.gateway.http.Reply;
import io.otedama.gateway.http.RouteFamily;
import io.otedama.gateway.view.CoinList;
import io.otedama.gateway.view.CoinViews;
import io.otedama.gateway.view.EventRing;
import io.otedama.gateway.view.EventView;
import io.otedama.gateway.view.Page;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Events, health, metrics, and the description of everything. */
public final class MetaRoutes implements RouteFamily {
    private static final String PROMETHEUS = "text/plain; version=0.0.4; charset=utf-8";

    private static final List<String> TRUE_OR_FALSE = List.of("true", "false");

    private final CoinList coins;
    private final EventRing events;
    private final HealthProbe health;
    private final Supplier<String> metrics;
    private final boolean open;
    private final String description;

    /**
     * @param metrics in Prometheus' text format
     * @param access with NONE health tells no parts, and metrics need {@code read}
     */
    public MetaRoutes(
            CoinList coins, EventRing events, HealthProbe health, Supplier<String> metrics, PublicAccess access) {
        this.coins = coins;
        this.events = events;
        this.health = health;
        this.metrics = metrics;
        this.open = access != PublicAccess.NONE;
        this.description = description();
    }

    /** The OpenAPI document. */
    public static String description() {
        try (InputStream in = MetaRoutes.class.getResourceAsStream("/io/otedama/gateway/openapi.json")) {
            if (in == null) {
                throw new IllegalStateException("openapi.json is missing from the jar");
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new IllegalStateException("openapi.json cannot be read", e);
        }
    }

    @Override
    public List<ApiRoute> routes() {
        return List.of(
                ApiRoute.get("/api/v1/events", Permission.POOL, this::events)
                        .taking("after", "jobs")
                        .inPages()
                        .withCoins(),
                ApiRoute.get(
                        "/api/v1/openapi.json",
                        Permission.POOL,
                        request -> Reply.text(description, "application/json")),
                ApiRoute.get("/health/live", Permission.OPEN, request -> reply(request, health.live())),
                ApiRoute.get("/health/ready", Permission.OPEN, request -> reply(request, health.ready())),
                ApiRoute.get("/health/startup", Permission.OPEN, request -> reply(request, health.startup())),
                ApiRoute.get("/metrics", Permission.POOL, request -> Reply.text(metrics.get(), PROMETHEUS)));
    }

    private Reply events(ApiRequest request) {
        Optional<Long> seen = request.number("cursor").or(() -> request.number("after"));
        int limit = request.limit();
        CoinViews coin = Coins.of(coins, request);
        boolean ofAll = request.text(ApiRoute.COIN).isEmpty();
        boolean names = request.access().allows(Permission.MINERS, request.caller(), null);
        boolean jobs = request.word("jobs", TRUE_OR_FALSE).equals("true");
        boolean alarms = request.caller().has(Scope.ADMIN_READ);
        List<EventView> found = events.after(seen.orElse(0L)).events().stream()
                .filter(event -> ofAll
                        || event.chain(coins.own().name().chain())
                                .equals(coin.name().chain()))
                .filter(event -> jobs || !event.isJob())
                .filter(event -> alarms || !event.isForTheOperator())
                .map(event -> names ? event : event.withoutNames())
                .toList();
        List<EventView> page = seen.isPresent()
                ? found.subList(0, Math.min(limit, found.size()))
                : found.subList(Math.max(found.size() - limit, 0), found.size());
        boolean more = !page.isEmpty()
                && !found.isEmpty()
                && page.get(page.size() - 1).id() < found.get(found.size() - 1).id();
        return Reply.ok(new Page<>(
                page, more ? Long.toString(page.get(page.size() - 1).id()) : null));
    }

    private Reply reply(ApiRequest request, HealthProbe.Report report) {
        HealthProbe.Report told = request.readsWords() ? report : open ? report.forStrangers() : report.withoutDetail();
        return Reply.withStatus(report.isGood() ? 200 : 503, told);
    }
}
