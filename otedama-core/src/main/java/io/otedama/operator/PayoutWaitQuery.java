package io.otedama.operator;

import org.jspecify.annotations.Nullable;

/** Reports why the operator must not pay balances manually now. The journal does not show a running pool's checks after its start. */
public record PayoutWaitQuery() implements OperatorAction<PayoutWaitQuery.Report> {
    /** @param reason null if balances may be paid */
    public record Report(@Nullable String reason) {}

    @Override
    public Report preview(CoinLedger ledger) {
        return new Report(ledger.whyBalancesWait().orElse(null));
    }

    @Override
    public Report apply(CoinLedger ledger) {
        return preview(ledger);
    }
}
