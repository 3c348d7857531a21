package io.otedama.gateway.route;

import io.otedama.CoinOutlook;
import io.otedama.PoolCoin;
import io.otedama.gateway.http.ApiRoute;
import io.otedama.gateway.http.Permission;
import io.otedama.gateway.view.PoolSource;
import io.otedama.gateway.view.Prospects;
import io.otedama.internal.Timeouts;
import io.otedama.ledger.Bucket;
import io.otedama.payment.PayoutRun;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** What the pool owes of each coin, beside what its wallet has. */
public record BalanceRoutes(PoolSource pool) {
    /** How long a request waits for the wallets, all at once. */
    private static final long WAIT_MS = 3_000;

    public List<ApiRoute> routes() {
        return List.of(ApiRoute.list("/api/v1/admin/balances", Permission.ADMIN_READ, request -> all()));
    }

    /**
     * Of all miners together, base units.
     *
     * @param wallet what it could spend now; null when there is none, or it does not answer
     */
    record Balances(
            String ticker,
            long immature,
            long payable,
            long paying,
            @Nullable Long wallet,
            Prospects.Payout nextPayout) {}

    private List<Balances> all() {
        List<CoinOutlook> outlooks = pool.outlooks();
        List<PoolCoin> coins = pool.coins();
        List<CompletableFuture<Long>> wallets = coins.stream()
                .map(coin -> coin.payouts()
                        .map(PayoutRun::spendable)
                        .orElseGet(() -> CompletableFuture.completedFuture(null)))
                .map(units -> Timeouts.orElse(units, WAIT_MS, null).exceptionally(toldByHealth -> null))
                .toList();
        return IntStream.range(0, outlooks.size())
                .mapToObj(i -> of(
                        outlooks.get(i), coins.get(i).balances(), wallets.get(i).join()))
                .toList();
    }

    private static Balances of(CoinOutlook coin, Map<Bucket, Long> owed, @Nullable Long wallet) {
        return new Balances(
                coin.ticker(),
                owed.getOrDefault(Bucket.IMMATURE, 0L),
                owed.getOrDefault(Bucket.PAYABLE, 0L),
                owed.getOrDefault(Bucket.PAYING, 0L),
                wallet,
                Prospects.Payout.of(coin, "", null));
    }
}
