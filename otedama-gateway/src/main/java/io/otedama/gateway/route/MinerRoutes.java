package io.otedama.gateway.route;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.otedama.OfflineCoin;
import io.otedama.WorkerSnapshot;
import io.otedama.gateway.http.ApiRequest;
import io.otedama.gateway.http.ApiRoute;
import io.otedama.gateway.http.Parameter;
import io.otedama.gateway.http.Permission;
import io.otedama.gateway.http.ProblemException;
import io.otedama.gateway.view.AccountNotice;
import io.otedama.gateway.view.AccountView;
import io.otedama.gateway.view.ChartRange;
import io.otedama.gateway.view.CoinViews;
import io.otedama.gateway.view.CreditViews;
import io.otedama.gateway.view.EpochMillis;
import io.otedama.gateway.view.HistoryViews;
import io.otedama.gateway.view.HistoryViews.SeriesView;
import io.otedama.gateway.view.MinerDetailView;
import io.otedama.gateway.view.MinerTotals;
import io.otedama.gateway.view.MinerView;
import io.otedama.gateway.view.Page;
import io.otedama.gateway.view.PaymentViews;
import io.otedama.gateway.view.PoolPicture;
import io.otedama.gateway.view.PoolViews;
import io.otedama.gateway.view.Prospects;
import io.otedama.gateway.view.RangeCharts;
import io.otedama.gateway.view.SortedPages;
import io.otedama.gateway.view.WorkerOrder;
import io.otedama.gateway.view.WorkerView;
import io.otedama.spi.MergedName;
import io.otedama.spi.PoolClock;
import io.otedama.spi.PoolQuery;
import io.otedama.spi.StoredPayment;
import io.otedama.spi.StoredPaymentTotal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Routes for accounts, workers, payments and hashrate history. */
public final class MinerRoutes {
    private static final String RANGE = "range";
    private static final List<String> SORTS =
            Arrays.stream(WorkerOrder.values()).map(WorkerOrder::queryName).toList();
    private static final List<String> DIRECTIONS = List.of("asc", "desc");

    /** The maximum number of addresses listed for one merge-mined coin. */
    private static final int MAX_ADDRESSES = 100;

    private final PoolViews views;
    private final HistoryViews history;
    private final RangeCharts charts;
    private final ScanLimit scans;

    public MinerRoutes(PoolViews views, HistoryViews history, RangeCharts charts, PoolClock clock) {
        this.views = views;
        this.history = history;
        this.charts = charts;
        this.scans = new ScanLimit(clock);
    }

    public List<ApiRoute> routes() {
        Parameter search = Parameter.text("search", "A case-insensitive substring of the name.")
                .withMaxLength(256);
        Parameter order = Parameter.text("order", "").oneOf("asc", "desc").withDefault("asc");
        Parameter sort = Parameter.text("sort", "")
                .oneOf("name", "hashrate", "accepted", "rejected", "difficulty", "lastShare", "status", "bestShare")
                .withDefault("name");
        Parameter range = Parameter.text(
                        "range", "A period that ends now, averaged into a few hundred points. Excludes from and to.")
                .oneOf("day", "week", "month", "all");
        Parameter to = Parameter.integer("to", "Milliseconds since 1970. Exclusive; default: now.");
        Parameter from = Parameter.integer("from", "Milliseconds since 1970. Default: one day before `to`.");
        return List.of(
                ApiRoute.get("/api/v1/miners", Permission.MINERS, this::list)
                        .withSummary("Lists the accounts.")
                        .withParameters(
                                Parameter.text("sort", "")
                                        .oneOf("hashrate", "account")
                                        .withDefault("hashrate"),
                                search)
                        .paginated()
                        .withCoins()
                        .returning("Miners"),
                ApiRoute.get("/api/v1/miners/{account}", Permission.ACCOUNT, this::miner)
                        .withSummary("One account.")
                        .withDescription(
                                "It has the hashrate, balances, next payout, part of the next block, unpaid upstream"
                                        + " work, best shares, workers that are not earning, notices of failed outcome checks,"
                                        + " and the settings of a registered account.")
                        .withCoins()
                        .returning("Miner"),
                ApiRoute.get("/api/v1/miners/{account}/workers", Permission.ACCOUNT, this::workersOf)
                        .withSummary("Workers of an account.")
                        .withParameters(sort, order, search)
                        .paginated()
                        .withCoins()
                        .returning("Workers"),
                ApiRoute.get("/api/v1/miners/{account}/payments", Permission.ACCOUNT, this::paymentsTo)
                        .withSummary("Payments to an account.")
                        .paginated()
                        .withCoins()
                        .returning("MinerPayments"),
                ApiRoute.get("/api/v1/miners/{account}/credits", Permission.ACCOUNT, this::creditsOf)
                        .withSummary("An account's credits: one per block, or one per hour under pps and fpps.")
                        .paginated()
                        .withCoins()
                        .returning("MinerCredits"),
                ApiRoute.get("/api/v1/miners/{account}/hashrate", Permission.ACCOUNT, this::hashrateOf)
                        .withSummary("Hashrate history of an account.")
                        .withParameters(from, to)
                        .withCoins()
                        .withParameters(range)
                        .returning("Series"),
                ApiRoute.get(
                                "/api/v1/workers",
                                Permission.MINERS,
                                request -> workerPage(request, request.coin().picture(), null))
                        .withSummary("Lists all workers, with sorting and search.")
                        .withParameters(sort, order, search)
                        .paginated()
                        .withCoins()
                        .returning("Workers"),
                ApiRoute.get(
                                "/api/v1/addresses/{address}",
                                Permission.POOL,
                                request -> request.coin().address(request.param("address"), listed(request)))
                        .withSummary("Whether a user name is valid for a login, and for which account.")
                        .withOperationId("getAddress")
                        .withCoins()
                        .returning("Address"),
                ApiRoute.get("/api/v1/payments", Permission.POOL, this::payments)
                        .withSummary("Payments, newest first.")
                        .paginated()
                        .withCoins()
                        .returning("PoolPayments"),
                ApiRoute.get("/api/v1/hashrate", Permission.POOL_OR_LINK, this::hashrate)
                        .withSummary("Hashrate history of the pool or of one account.")
                        .withDescription("See docs/reference/http.md#hashrate-history.")
                        .withParameters(
                                Parameter.text("account", ""),
                                from,
                                to,
                                Parameter.text(
                                        "coin",
                                        "The ticker or chain of a merge-mined coin. Default: the pool's own. The pool's "
                                                + "hashrate is the same for every coin."),
                                range)
                        .returning("Series"),
                ApiRoute.get("/api/v1/workers/{name}", Permission.ACCOUNT_OF_WHAT_IS_FOUND, this::worker)
                        .withSummary("One worker: its status, its device, any drop in hashrate, and why it has its"
                                + " difficulty.")
                        .returning("WorkerDetail"),
                ApiRoute.get(
                                "/api/v1/workers/{name}/hashrate",
                                Permission.ACCOUNT_OF_WHAT_IS_FOUND,
                                request -> charts.ofWorker(worker(request).worker(), range(request)))
                        .withSummary("A worker's hashrate over time, sampled every five minutes; `shares` is always 0.")
                        .withParameters(
                                Parameter.text("range", "A period that ends now, averaged into a few hundred points.")
                                        .oneOf("day", "week", "month", "all"))
                        .returning("Series"),
                ApiRoute.list("/api/v1/miners/{account}/merged", Permission.ACCOUNT, this::merged)
                        .withSummary("An account's addresses and balances for merge-mined coins.")
                        .returning("MinerCoins"));
    }

    private Page<MinerView.Row> list(ApiRequest request) {
        PoolPicture picture = request.coin().picture();
        String sort = request.choice("sort", SortedPages.MINER_SORTS);
        String search = request.text("search").orElse("");
        int limit = request.limit();
        Predicate<String> filter =
                scans.metered(request.caller(), listed(request).and(SortedPages.matchingAccount(search)));
        return ApiRequest.page(() -> SortedPages.ofMiners(picture, filter, sort, request.cursor(), limit));
    }

    private static Predicate<String> listed(ApiRequest request) {
        return request.access().listed(request.caller());
    }

    private MinerDetailView miner(ApiRequest request) {
        String account = request.param("account");
        MinerDetailView miner = request.coin().miner(account).orElseThrow(MinerRoutes::unknownAccount);
        if (request.isConfined()) {
            return miner.withoutPoolFigures();
        }
        return request.access().hasCredentialFor(request.caller(), account) ? miner : miner.withoutSettings();
    }

    static ProblemException unknownAccount() {
        return ApiRequest.notFound("No such account");
    }

    private Page<WorkerView> workersOf(ApiRequest request) {
        PoolPicture picture = request.coin().picture();
        MinerTotals totals = picture.miner(request.param("account"));
        if (totals.workers().isEmpty()) {
            miner(request); // Throws unless the account exists; it may be in the store without any current workers.
        }
        return workerPage(request, picture, totals);
    }

    /**
     * Returns one page of workers.
     *
     * @param account whose workers to list; null for all
     */
    private Page<WorkerView> workerPage(ApiRequest request, PoolPicture picture, @Nullable MinerTotals account) {
        WorkerOrder order = WorkerOrder.of(request.choice("sort", SORTS)).orElse(WorkerOrder.NAME);
        boolean descending = request.choice("order", DIRECTIONS).equals("desc");
        String search = request.text("search").orElse("");
        int limit = request.limit();
        long now = picture.takenMillis();
        List<WorkerSnapshot> ascending = account == null ? picture.workers(order) : account.sorted(order, now);
        Predicate<String> listed = listed(request);
        Predicate<WorkerSnapshot> filter = scans.metered(
                request.caller(), SortedPages.matching(search).and(worker -> listed.test(worker.account())));
        return ApiRequest.page(
                        () -> SortedPages.ofWorkers(ascending, order, descending, filter, request.cursor(), limit, now))
                .map(worker -> redact(request, picture.view(worker)));
    }

    private static WorkerView redact(ApiRequest request, WorkerView worker) {
        return request.access().showsDevices(request.caller(), worker.account()) ? worker : worker.withoutDevice();
    }

    private WorkerView.Detail worker(ApiRequest request) {
        Optional<WorkerView.Detail> found = views.worker(request.param("name"))
                .filter(entry -> listed(request).test(entry.worker().account()));
        String account = found.map(entry -> entry.worker().account()).orElse(null);
        request.access().require(Permission.ACCOUNT, request.caller(), account);
        return found.map(entry -> new WorkerView.Detail(redact(request, entry.worker()), entry.difficultyExplanation()))
                .orElseThrow(() -> ApiRequest.notFound("No such worker"));
    }

    private Page<PaymentViews.OfPool> payments(ApiRequest request) {
        return request.rows(request.store()::paymentTotals, StoredPaymentTotal::id)
                .map(PaymentViews.OfPool::of);
    }

    private PoolQuery storeOfMiner(ApiRequest request) {
        PoolQuery store = request.store();
        miner(request);
        return store;
    }

    private Page<PaymentViews.OfAccount> paymentsTo(ApiRequest request) {
        PoolQuery store = storeOfMiner(request);
        String account = request.param("account");
        return request.rows((before, limit) -> store.payments(account, before, limit), StoredPayment::id)
                .map(PaymentViews.OfAccount::of)
                .map(payment -> request.isConfined() ? payment.withOwnFee() : payment);
    }

    private Page<CreditViews.OfAccount> creditsOf(ApiRequest request) {
        PoolQuery store = storeOfMiner(request);
        String account = request.param("account");
        CoinViews coin = request.coin();
        // A pool that has changed its payout scheme has credits of both kinds.
        return request.rows(
                (before, limit) -> Stream.concat(
                                store.credits(account, before, limit).stream()
                                        .map(block -> CreditViews.ofAccount(coin, block, !request.isConfined())),
                                store.shareCredits(account, before, limit).stream()
                                        .map(hour -> CreditViews.ofShares(coin, hour)))
                        .sorted(Comparator.comparingLong(CreditViews.OfAccount::sequence)
                                .reversed())
                        .limit(limit)
                        .toList(),
                CreditViews.OfAccount::sequence);
    }

    private SeriesView hashrate(ApiRequest request) {
        Optional<String> account = request.text("account");
        if (account.isEmpty()) {
            request.access().require(Permission.POOL, request.caller(), null);
            return series(request, null);
        }
        request.access().require(Permission.ACCOUNT, request.caller(), account.get());
        SeriesView series = series(request, request.access().accountToRead(request.caller(), account.get()));
        return new SeriesView(account.get(), series.bucketMillis(), series.items());
    }

    private SeriesView hashrateOf(ApiRequest request) {
        miner(request);
        return series(request, request.param("account"));
    }

    private static ChartRange range(ApiRequest request) {
        return ChartRange.of(request.choice(RANGE, ChartRange.PARAMETER_VALUES));
    }

    private SeriesView series(ApiRequest request, @Nullable String account) {
        if (request.text(RANGE).isEmpty()) {
            return seriesBetween(request, account);
        }
        if (request.text("from").isPresent() || request.text("to").isPresent()) {
            throw ApiRequest.badRequest("Use either range, or from and to");
        }
        CoinViews coin = request.coin();
        return account == null ? charts.ofPool(range(request)) : charts.ofAccount(coin, account, range(request));
    }

    private static Optional<Long> millis(ApiRequest request, String name) {
        return request.number(name)
                .map(number -> ApiRequest.validated(() -> EpochMillis.requirePlausible(number, name.equals("to"))));
    }

    private SeriesView seriesBetween(ApiRequest request, @Nullable String account) {
        long now = history.now();
        long to = Math.min(millis(request, "to").orElse(now + 1), now + HistoryViews.MAX_MILLIS);
        long from = millis(request, "from").orElse(to - HistoryViews.DEFAULT_MILLIS);
        long maxRangeMillis = account == null ? HistoryViews.MAX_POOL_MILLIS : HistoryViews.MAX_MILLIS;
        if (from < 0 || to <= from || to - from > maxRangeMillis) {
            throw ApiRequest.badRequest(
                    "from must be before to, by at most " + maxRangeMillis + " ms; both are milliseconds since 1970");
        }
        if (account != null) {
            return history.ofAccount(request.store(), account, from, to);
        }
        request.coin(); // Only validates the coin: every coin is mined with the pool's whole hashrate.
        return history.ofPool(from, to);
    }

    /**
     * A miner's address and balance for a merge-mined coin.
     *
     * @param account an address on that chain that one of the miner's workers has given; null if none has
     * @param balance null without an address or a query store, or if the caller may not see it
     * @param prospects the expected earnings of the workers that gave this address
     * @param workersWithoutAddress the miner's connected workers that have given no address for this coin
     * @param notices how failed outcome checks affect the address; empty if the caller may not see its balance
     * @param settings null unless the account is registered and the caller has a credential for it
     * @param terms null unless the address has a raised fee or a hold, and the caller may see its balance
     * @param lastBlock null unless one of the miner's workers found the address's newest block, and the caller may see its balance
     */
    record MinerCoinView(
            String chain,
            String ticker,
            @Nullable String account,
            MinerView.@Nullable Balance balance,
            @JsonUnwrapped Prospects prospects,
            int workersWithoutAddress,
            List<AccountNotice> notices,
            AccountView.@Nullable Settings settings,
            AccountView.@Nullable Terms terms,
            MinerDetailView.@Nullable LastBlock lastBlock) {}

    /** Returns an account's addresses and balances for the merge-mined coins. */
    private List<MinerCoinView> merged(ApiRequest request) {
        String account = request.param("account");
        MinerTotals miner = request.coins().own().picture().miner(account);
        if (miner.workers().isEmpty() && request.coins().own().miner(account).isEmpty()) {
            throw unknownAccount();
        }
        return request.coins().merged().stream()
                .flatMap(coin -> balances(request, coin, miner))
                .toList();
    }

    /** An account's workers, grouped by the address that they have given for a merge-mined coin. */
    private record OnChain(List<MinerTotals> addresses, int withoutAddress) {
        static OnChain of(List<WorkerSnapshot> workers, String ticker) {
            Map<String, List<WorkerSnapshot>> byAddress = new LinkedHashMap<>();
            for (WorkerSnapshot worker : workers) {
                for (WorkerSnapshot onChain : worker.onChain(ticker)) {
                    byAddress
                            .computeIfAbsent(onChain.account(), first -> new ArrayList<>())
                            .add(onChain);
                }
            }
            return new OnChain(
                    byAddress.entrySet().stream()
                            .map(entry -> MinerTotals.of(entry.getKey(), entry.getValue()))
                            .toList(),
                    (int) workers.stream()
                            .flatMap(worker -> worker.logins().isEmpty() ? Stream.of(worker) : worker.logins().stream())
                            .filter(login -> login.connected()
                                    && MergedName.account(login.name(), ticker).isEmpty())
                            .count());
        }
    }

    /** Returns one view for each address that the workers have given for the coin. */
    private Stream<MinerCoinView> balances(ApiRequest request, CoinViews coinViews, MinerTotals miner) {
        OfflineCoin coin = coinViews.name();
        if (coinViews.isRegisteredName(miner.account())) { // It earns every coin under its name, and needs no address.
            return Stream.of(coinView(request, coinViews, miner, 0));
        }
        OnChain onChain = miner.derive(coin, () -> OnChain.of(miner.workers(), coin.ticker()));
        int withoutAddress = onChain.withoutAddress();
        if (onChain.addresses().isEmpty()) {
            Prospects none = coinViews.prospects(MinerTotals.of("", List.of()), null);
            return Stream.of(new MinerCoinView(
                    coin.chain(), coin.ticker(), null, null, none, withoutAddress, List.of(), null, null, null));
        }
        return onChain.addresses().stream()
                .filter(address -> listed(request).test(address.account()))
                .limit(MAX_ADDRESSES)
                .map(address -> coinView(request, coinViews, address, withoutAddress));
    }

    private MinerCoinView coinView(ApiRequest request, CoinViews coin, MinerTotals miner, int withoutAddress) {
        String account = miner.account();
        MinerView.Balance balance = balance(request, coin, account);
        Prospects prospects = coin.prospects(miner, balance);
        boolean isVisible = request.access().allows(Permission.ACCOUNT, request.caller(), account);
        return new MinerCoinView(
                coin.name().chain(),
                coin.name().ticker(),
                account,
                balance,
                request.isConfined() ? prospects.withoutNextBlock() : prospects,
                withoutAddress,
                isVisible ? coin.notices(account) : List.of(),
                request.access().hasCredentialFor(request.caller(), account) ? coin.settings(account) : null,
                isVisible ? coin.terms(account) : null,
                isVisible && !request.isConfined() ? ownLastBlock(coin, miner) : null);
    }

    /** Several miners may name one address, and only the finder is told that it found the block. */
    private static MinerDetailView.@Nullable LastBlock ownLastBlock(CoinViews coin, MinerTotals miner) {
        MinerDetailView.LastBlock last = coin.lastBlock(miner.account());
        return last != null
                        && miner.workers().stream()
                                .anyMatch(worker -> worker.name().equals(last.worker()))
                ? last
                : null;
    }

    /**
     * Returns the address's balance if the caller may see it. Anyone can mine to any address, so doing that grants no
     * access.
     */
    private MinerView.@Nullable Balance balance(ApiRequest request, CoinViews coin, String address) {
        return request.access().allows(Permission.ACCOUNT, request.caller(), address)
                        && !coin.role().isRegionalServer()
                ? coin.query()
                        .map(store -> MinerView.Balance.of(
                                store.accountWithTransfers(address).orElse(null)))
                        .orElse(null)
                : null;
    }
}
