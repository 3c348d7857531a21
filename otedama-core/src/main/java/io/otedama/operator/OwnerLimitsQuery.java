package io.otedama.operator;

import io.otedama.account.Schedule;
import java.util.List;
import java.util.Map;

/** Reports what owners can choose. It fails while self-service is off or suspended. */
public record OwnerLimitsQuery() implements OperatorAction<OwnerLimitsQuery.Report> {
    /** @param thresholds by upper-case ticker, for the coins that the pool pays */
    public record Report(List<Schedule> schedules, Map<String, OwnerLimits.Range> thresholds) {}

    @Override
    public Report preview(CoinLedger ledger) {
        OwnerLimits limits = ledger.accountScope().requireSelfService();
        return new Report(limits.schedules(), limits.thresholds());
    }

    @Override
    public Report apply(CoinLedger ledger) {
        return preview(ledger);
    }
}
