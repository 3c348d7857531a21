package io.otedama.gateway.route;

import io.otedama.OfflineCoin;
import io.otedama.WorkerSnapshot;
import io.otedama.gateway.http.ApiRequest;
import io.otedama.gateway.http.ApiRoute;
import io.otedama.gateway.http.Permission;
import io.otedama.gateway.http.Reply;
import io.otedama.gateway.http.RouteFamily;
import io.otedama.gateway.view.CoinList;
import io.otedama.gateway.view.CoinViews;
import io.otedama.gateway.view.MinerCoinView;
import io.otedama.gateway.view.MinerTotals;
import io.otedama.gateway.view.MinerView;
import io.otedama.gateway.view.Page;
import io.otedama.spi.MergedName;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What an account of the pool's own coin has of those that are mined along. */
public record MinerCoinRoutes(CoinList all) implements RouteFamily {
    /** Addresses of one coin that are told. */
    public static final int MAX_ADDRESSES = 100;

    @Override
    public List<ApiRoute> routes() {
        return List.of(ApiRoute.get("/api/v1/miners/{account}/merged", Permission.ACCOUNT, this::coins));
    }

    private Reply coins(ApiRequest request) {
        String account = request.param("account");
        CoinViews own = all.own();
        MinerTotals miner = own.picture().miners().get(account);
        if (miner == null && own.miner(account).isEmpty()) {
            throw MinerRoutes.unknown();
        }
        List<WorkerSnapshot> workers = miner == null ? List.of() : miner.workers();
        return Reply.ok(Page.whole(all.merged().stream()
                .flatMap(coin -> balances(request, coin, workers))
                .toList()));
    }

    /** One for each address. */
    private Stream<MinerCoinView> balances(ApiRequest request, CoinViews views, List<WorkerSnapshot> workers) {
        OfflineCoin coin = views.name();
        List<String> addresses = workers.stream()
                .map(worker -> MergedName.account(worker.name(), coin.ticker()))
                .filter(address -> !address.isEmpty())
                .distinct()
                .limit(MAX_ADDRESSES)
                .toList();
        return (addresses.isEmpty() ? Stream.of("") : addresses.stream()).map(address -> {
            MinerView.Balance balance = address.isEmpty() ? null : balance(request, views, address);
            List<WorkerSnapshot> its = workers.stream()
                    .filter(worker -> !address.isEmpty()
                            && MergedName.account(worker.name(), coin.ticker()).equals(address))
                    .toList();
            return new MinerCoinView(
                    coin.chain(),
                    coin.ticker(),
                    address.isEmpty() ? null : address,
                    balance,
                    views.prospects(MinerTotals.of(address, its), balance));
        });
    }

    /** Anybody can name anybody's address, so naming one opens nothing. */
    private MinerView.@Nullable Balance balance(ApiRequest request, CoinViews coin, String address) {
        return request.access().allows(Permission.ACCOUNT, request.caller(), address)
                ? coin.query()
                        .map(store ->
                                MinerView.Balance.of(store.account(address).orElse(null)))
                        .orElse(null)
                : null;
    }
}
