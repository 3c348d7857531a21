package io.otedama.gateway.route;

import io.otedama.gateway.auth.Scope;
import io.otedama.gateway.http.ApiRequest;
import io.otedama.gateway.http.ApiRoute;
import io.otedama.gateway.http.Parameter;
import io.otedama.gateway.http.Permission;
import io.otedama.gateway.http.PublicAccess;
import io.otedama.gateway.http.Reply;
import io.otedama.gateway.http.Response;
import io.otedama.gateway.metrics.PrometheusExposition;
import io.otedama.gateway.view.CoinViews;
import io.otedama.gateway.view.EventRing;
import io.otedama.gateway.view.EventView;
import io.otedama.gateway.view.Page;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Routes for events, health probes, metrics and the OpenAPI document. */
public final class MetaRoutes {
    private static final List<String> TRUE_OR_FALSE = List.of("true", "false");

    private final EventRing events;
    private final HealthProbe health;
    private final Supplier<String> metrics;
    private final PublicAccess access;

    /**
     * @param metrics supplies the Prometheus text
     * @param access with {@code NONE}, anonymous health probes list no components
     */
    public MetaRoutes(EventRing events, HealthProbe health, Supplier<String> metrics, PublicAccess access) {
        this.events = events;
        this.health = health;
        this.metrics = metrics;
        this.access = access;
    }

    /** @param openApiDocument is first called once all routes exist */
    public List<ApiRoute> routes(Supplier<Reply> openApiDocument) {
        return List.of(
                ApiRoute.get("/api/v1/events", Permission.POOL_OR_LINK, this::events)
                        .withSummary("Recent events.")
                        .withDescription(
                                "`worker-silent`, `worker-resumed` and `payout-address-changed` are listed only to a"
                                        + " credential that may read the event's `account`, even if that is an address. The pool"
                                        + " keeps the last 1,024 of those, and the WebSocket does not send them.")
                        .withParameters(
                                Parameter.integer(
                                        "after", "Returns events with a greater ID. Default: the newest events."),
                                Parameter.LIMIT,
                                Parameter.text(
                                        "cursor", "The `next` value of the previous page; equivalent to `after`."),
                                Parameter.flag("jobs", "`false` omits job events, which occur about twice a minute.")
                                        .withDefault(true))
                        .withCoins()
                        .returning("Events"),
                ApiRoute.read("/api/v1/openapi.json", Permission.POOL_OR_LINK, request -> openApiDocument.get())
                        .withSummary("The OpenAPI document.")
                        .returning(new Response(
                                200,
                                "",
                                Map.of(
                                        "application/json",
                                        Map.of("type", "object", "required", List.of("openapi", "paths"))))),
                ApiRoute.read("/health/live", Permission.OPEN, request -> reply(request, health.live()))
                        .withSummary("The liveness probe.")
                        .withDescription("See docs/reference/health.md.")
                        .returning("Health")
                        .returning(Response.json(503, "Health", "The probe failed.")
                                .orProblem()),
                ApiRoute.read("/health/ready", Permission.OPEN, request -> reply(request, health.ready()))
                        .withSummary("The readiness probe: whether miners should be sent here.")
                        .returning("Health")
                        .returning(Response.json(503, "Health", "The probe failed.")
                                .orProblem()),
                ApiRoute.read("/health/startup", Permission.OPEN, request -> reply(request, health.startup()))
                        .withSummary("The startup probe.")
                        .returning("Health")
                        .returning(Response.json(503, "Health", "The probe failed.")
                                .orProblem()),
                ApiRoute.read(
                                "/metrics",
                                Permission.POOL,
                                request -> Reply.text(metrics.get(), PrometheusExposition.CONTENT_TYPE))
                        .withSummary("Metrics in Prometheus' text format.")
                        .withDescription("See docs/reference/monitoring.md.")
                        .returning(Response.text(PrometheusExposition.CONTENT_TYPE)));
    }

    private Page<EventView> events(ApiRequest request) {
        Optional<Long> lastSeenId = request.number("cursor").or(() -> request.number("after"));
        int limit = request.limit();
        CoinViews coin = request.coin();
        boolean allCoins = request.text(ApiRoute.COIN).isEmpty();

        boolean includeJobs = request.choice("jobs", TRUE_OR_FALSE).equals("true");
        boolean includeAlarms = request.caller().has(Scope.ADMIN_READ);
        List<EventView> found = events.after(lastSeenId.orElse(0L)).events().stream()
                .filter(event -> allCoins
                        || event.concerns(coin, request.coins().own().name().chain()))
                .filter(event -> event.needsAccountCredential() || !request.isConfined())
                .filter(event -> includeJobs || !event.isJob())
                .filter(event -> includeAlarms || !event.isOperatorOnly())
                .filter(event -> !event.needsAccountCredential()
                        || request.access().hasCredentialFor(request.caller(), event.account()))
                .map(event -> event.needsAccountCredential() || request.showsName(event.account())
                        ? event
                        : event.withoutNames())
                .toList();
        return lastSeenId.isPresent()
                ? Page.first(found.stream(), limit, last -> Long.toString(last.id()))
                : Page.whole(found.subList(Math.max(found.size() - limit, 0), found.size()));
    }

    private Reply reply(ApiRequest request, HealthProbe.Report report) {
        HealthProbe.Report visible = request.mayReadHealthDetails()
                ? report
                : access != PublicAccess.NONE ? report.redacted() : report.withoutDetail();
        return Reply.withStatus(report.isPassing() ? 200 : 503, visible);
    }
}
