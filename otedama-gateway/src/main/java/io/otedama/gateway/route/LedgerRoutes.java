package io.otedama.gateway.route;

import io.otedama.CoinOutlook;
import io.otedama.Correction;
import io.otedama.CorrectionReport;
import io.otedama.LedgerCorrections;
import io.otedama.PoolCoin;
import io.otedama.error.ConfigurationException;
import io.otedama.gateway.http.ApiRequest;
import io.otedama.gateway.http.ApiRoute;
import io.otedama.gateway.http.Permission;
import io.otedama.gateway.http.Reply;
import io.otedama.gateway.view.PoolSource;
import io.otedama.gateway.view.Prospects;
import io.otedama.internal.Timeouts;
import io.otedama.ledger.Bucket;
import io.otedama.payment.PayoutRun;
import io.otedama.spi.CorrectionRecord;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** What the pool owes of each coin beside what its wallet has, and the operator's hand on balances. */
public record LedgerRoutes(PoolSource pool) {
    /** How long a request waits for the wallets, all at once. */
    private static final long WAIT_MS = 3_000;

    public List<ApiRoute> routes() {
        List<String> keys = List.of("from", "to", "amount", "reason", "dryRun");
        return List.of(
                ApiRoute.list("/api/v1/admin/balances", Permission.ADMIN_READ, request -> balances()),
                ApiRoute.post("/api/v1/admin/ledger/correct", keys, this::correct)
                        .withCoins());
    }

    private Reply correct(ApiRequest request) {
        LedgerCorrections corrections = request.coin().corrections().orElseThrow(ApiRequest::notStarted);
        String from = request.bodyText("from", ApiRequest.MAX_TEXT_CHARS);
        String to = request.bodyText("to", ApiRequest.MAX_TEXT_CHARS);
        Long amount = request.bodyNumber("amount").orElse(null);
        String reason = request.bodyText("reason", CorrectionRecord.MAX_REASON_CHARS);
        boolean dryRun = request.bodyFlag("dryRun");
        try {
            Correction wish = new Correction(from, to, amount, reason);
            return Reply.ok(Answer.of(dryRun ? corrections.preview(wish) : corrections.write(wish)));
        } catch (ConfigurationException e) {
            throw ApiRequest.bad(e.problems().stream().map(String::valueOf).collect(Collectors.joining(". ")));
        }
    }

    /**
     * A correction for machines, here and on the command line.
     *
     * @param record null: nothing was written
     */
    public record Answer(
            CorrectionReport.Side from,
            CorrectionReport.Side to,
            long amount,
            @Nullable Long record) {
        public static Answer of(CorrectionReport report) {
            return new Answer(
                    report.from(), report.to(), report.amount(), report.record() == 0 ? null : report.record());
        }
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

    private List<Balances> balances() {
        List<CoinOutlook> outlooks = pool.outlooks();
        List<PoolCoin> books = pool.coins();
        List<CompletableFuture<Long>> wallets = books.stream()
                .map(coin -> coin.payouts()
                        .map(PayoutRun::spendable)
                        .orElseGet(() -> CompletableFuture.completedFuture(null)))
                .map(units -> Timeouts.orElse(units, WAIT_MS, null).exceptionally(toldByHealth -> null))
                .toList();
        return IntStream.range(0, outlooks.size())
                .mapToObj(i -> of(
                        outlooks.get(i), books.get(i).balances(), wallets.get(i).join()))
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
