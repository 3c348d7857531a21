package io.otedama.gateway.route;

import io.otedama.Correction;
import io.otedama.CorrectionReport;
import io.otedama.LedgerCorrections;
import io.otedama.error.ConfigurationException;
import io.otedama.gateway.http.ApiRequest;
import io.otedama.gateway.http.ApiRoute;
import io.otedama.gateway.http.Reply;
import io.otedama.gateway.view.CoinList;
import io.otedama.spi.CorrectionRecord;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The operator's hand on balances. */
public record LedgerRoutes(CoinList coins) {
    public List<ApiRoute> routes() {
        return List.of(ApiRoute.post(
                        "/api/v1/admin/ledger/correct",
                        List.of("from", "to", "amount", "reason", "dryRun"),
                        this::correct)
                .withCoins());
    }

    private Reply correct(ApiRequest request) {
        LedgerCorrections corrections = Coins.of(coins, request).corrections().orElseThrow(ApiRequest::notStarted);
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
}
