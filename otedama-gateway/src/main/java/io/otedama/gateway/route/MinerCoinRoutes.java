package io.otedama.gateway.route;

import io.otedama.OfflineCoin;
import io.otedama.WorkerSnapshot;
import io.otedama.gateway.http.ApiRequest;
import io.otedama.gateway.http.ApiRoute;
import io.otedama.gateway.http.Permission;
import io.otedama.gateway.view.CoinList;
import io.otedama.gateway.view.CoinViews;
import io.otedama.gateway.view.MinerCoinView;
import io.otedama.gateway.view.MinerTotals;
import io.otedama.gateway.view.MinerView;
import io.otedama.gateway.view.Prospects;
import io.otedama.spi.MergedName;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What an account of the pool's own coin has of those that are mined along. */
public record MinerCoinRoutes(CoinList all) {
    /** Addresses of one coin that are told. */
    public static final int MAX_ADDRESSES = 100;

    public List<ApiRoute> routes() {
        return List.of(ApiRoute.list("/api/v1/miners/{account}/merged", Permission.ACCOUNT, this::coins));
    }

    private List<MinerCoinView> coins(ApiRequest request) {
        String account = request.param("account");
        CoinViews own = all.own();
        MinerTotals miner = own.picture().miners().get(account);
        if (miner == null && own.miner(account).isEmpty()) {
            throw MinerRoutes.unknown();
        }
        List<WorkerSnapshot> workers = miner == null ? List.of() : miner.workers();
        return all.merged().stream()
                .flatMap(coin -> balances(request, coin, workers))
                .toList();
    }

    /** One for each address. */
    private Stream<MinerCoinView> balances(ApiRequest request, CoinViews views, List<WorkerSnapshot> workers) {
        OfflineCoin coin = views.name();
        Map<String, List<WorkerSnapshot>> byAddress = new LinkedHashMap<>();
        for (WorkerSnapshot worker : workers) {
            byAddress
                    .computeIfAbsent(MergedName.account(worker.name(), coin.ticker()), first -> new ArrayList<>())
                    .add(worker);
        }
        byAddress.remove("");
        if (byAddress.isEmpty()) {
            Prospects none = views.prospects(MinerTotals.of("", List.of()), null);
            return Stream.of(new MinerCoinView(coin.chain(), coin.ticker(), null, null, none));
        }
        return byAddress.entrySet().stream().limit(MAX_ADDRESSES).map(its -> {
            MinerView.Balance balance = balance(request, views, its.getKey());
            Prospects prospects = views.prospects(MinerTotals.of(its.getKey(), its.getValue()), balance);
            return new MinerCoinView(coin.chain(), coin.ticker(), its.getKey(), balance, prospects);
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
