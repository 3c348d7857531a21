package io.otedama.gateway.route;

import static io.otedama.operation.Operation.LEDGER_REPORT;

import io.otedama.PoolCoin;
import io.otedama.gateway.http.ApiRequest;
import io.otedama.gateway.http.ApiRoute;
import io.otedama.gateway.http.Parameter;
import io.otedama.gateway.http.Permission;
import io.otedama.gateway.http.ProblemException;
import io.otedama.gateway.http.ProblemType;
import io.otedama.gateway.http.Reply;
import io.otedama.gateway.http.Response;
import io.otedama.gateway.view.CoinViews;
import io.otedama.gateway.view.Cursor;
import io.otedama.gateway.view.Page;
import io.otedama.gateway.view.PoolSource;
import io.otedama.gateway.view.ReportCsv;
import io.otedama.gateway.view.ReportPeriod;
import io.otedama.gateway.view.ReportView;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.PeriodReport;
import io.otedama.spi.PoolClock;
import io.otedama.spi.PoolQuery;
import java.lang.ref.SoftReference;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The route of the report on all customers. Thread-safe. */
public final class ReportRoute {
    private static final long MAX_AGE_NS = TimeUnit.MINUTES.toNanos(1);
    private static final long MAX_WAIT_SECONDS = 10;

    private final PoolSource pool;
    private final PoolClock clock;

    /** A report holds every account in memory, so only one is made at a time. */
    private final ReentrantLock lock = new ReentrantLock();

    /** Serves searches and further pages. Guarded by the lock. */
    private @Nullable Latest latest;

    private record Latest(String ticker, ReportPeriod period, long madeNs, SoftReference<ReportView> view) {}

    public ReportRoute(PoolSource pool, PoolClock clock) {
        this.pool = pool;
        this.clock = clock;
    }

    public List<ApiRoute> routes() {
        return List.of(ApiRoute.read("/api/v1/admin/report", Permission.ADMIN_READ, this::report)
                .withSummary("Each customer's earnings, commission, payments, balances and uptime in a period.")
                .withDescription("Searches and further pages can be a minute old. One report is made at a time, and"
                        + " another request gets 503 after waiting ten seconds. See"
                        + " docs/guides/reports.md#the-monthly-report.")
                .withParameters(
                        Parameter.text(
                                "month",
                                "A UTC month such as 2026-01, instead of from and to. Default: the current one."),
                        Parameter.text("from", "The first UTC day, an ISO 8601 time, or milliseconds since 1970."),
                        Parameter.text("to", "The last day, in the same forms."),
                        Parameter.text(
                                "search",
                                "A case-insensitive part of a name. The totals remain those of all customers."),
                        Parameter.text(
                                        "format",
                                        "csv has all customers, and takes no search, limit or cursor. Default: json.")
                                .oneOf("json", "csv"))
                .paginated()
                .withCoins()
                .returning(Response.json(200, "Report", "The report.").orCsv()));
    }

    private Reply report(ApiRequest request) {
        ReportPeriod period = ApiRequest.validated(() -> ReportPeriod.parse(
                request.text("month").orElse(null),
                request.text("from").orElse(null),
                request.text("to").orElse(null),
                clock.epochMillis()));
        boolean isCsv = request.choice("format", List.of("json", "csv")).equals("csv");
        String search = request.text("search").orElse("").strip().toLowerCase(Locale.ROOT);
        String cursor = request.cursor();
        boolean isFollowUp = cursor != null || !search.isEmpty();
        if (isCsv && (isFollowUp || request.text("limit").isPresent())) {
            throw ApiRequest.badRequest("A CSV report has all customers: leave search, limit and cursor out");
        }
        int limit = request.limit();
        String after = cursor == null
                ? ""
                : ApiRequest.page(() -> Cursor.parts(cursor, 1).get(0));
        awaitTurn();
        try {
            ReportView view = view(request, period, isFollowUp);
            if (isCsv) {
                return Reply.text(ReportCsv.of(view), "text/csv; charset=utf-8");
            }
            Stream<ReportView.Line> lines = view.items().stream()
                    .filter(line -> line.account().compareTo(after) > 0
                            && line.account().toLowerCase(Locale.ROOT).contains(search));
            return Reply.ok(view.with(Page.first(lines, limit, last -> Cursor.of(last.account()))));
        } finally {
            lock.unlock();
        }
    }

    private void awaitTurn() {
        try {
            if (lock.tryLock(MAX_WAIT_SECONDS, TimeUnit.SECONDS)) {
                return;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        throw new ProblemException(
                ProblemType.UNAVAILABLE, "Another report is being made. Try again when it has finished");
    }

    private ReportView view(ApiRequest request, ReportPeriod period, boolean mayReuse) {
        String ticker = request.coin().name().ticker();
        ReportView view = mayReuse
                        && latest != null
                        && latest.ticker.equals(ticker)
                        && latest.period.equals(period)
                        && clock.nanoTime() - latest.madeNs < MAX_AGE_NS
                ? latest.view.get()
                : null;
        if (view == null) {
            latest = null;
            boolean wasBehind = isStoreBehind(request);
            PeriodReport report = request.store()
                    .periodReport(period.from(), period.to())
                    .orElseThrow(() -> ApiRequest.notFound(
                            "This query store keeps no statements. Use the command " + LEDGER_REPORT.command()));
            view = ReportView.of(
                    report,
                    LedgerRoutes.findCoin(pool, request)
                            .map(PoolCoin::historyGaps)
                            .orElse(List.of()),
                    ticker);
            if (wasBehind) {
                view = view.withNote(
                        "Incomplete: the query store is behind the journal. Repeat the report once health shows no problem with it");
            }
            latest = new Latest(ticker, period, clock.nanoTime(), new SoftReference<>(view));
        }
        return view;
    }

    private boolean isStoreBehind(ApiRequest request) {
        // This query waits for the store, so the report has the latest changes, or else health shows the delay.
        LedgerRoutes.findCoin(pool, request).flatMap(PoolCoin::query).ifPresent(PoolQuery::position);
        CoinViews coin = request.coin();
        String store = coin.equals(request.coins().own())
                ? "store"
                : "store " + coin.name().ticker();
        return pool.health().components().stream()
                .anyMatch(health -> health.component().equals(store) && health.status() != ComponentHealth.Status.UP);
    }
}
