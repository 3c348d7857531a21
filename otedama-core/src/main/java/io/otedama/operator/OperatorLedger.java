package io.otedama.operator;

import io.otedama.EarningsReport;
import io.otedama.Finances;
import io.otedama.internal.Timeouts;
import io.otedama.payment.PayoutRun;
import java.util.concurrent.CompletableFuture;

/** Runs the operator's actions and reports on one coin's ledger. Thread-safe. */
public final class OperatorLedger {
    /** How long {@link #finances} waits for the wallet. */
    private static final long WALLET_WAIT_MS = 3_000;

    private final CoinLedger ledger;

    public OperatorLedger(CoinLedger ledger) {
        this.ledger = ledger;
    }

    /** Returns the effect that the action would have now, and writes nothing. */
    public <R> R preview(OperatorAction<R> action) {
        return action.preview(ledger);
    }

    /** Applies an action. Its records are durable on return. */
    public <R> R apply(OperatorAction<R> action) {
        // The payment thread orders its own actions, and a booking that takes minutes must not hold up the others.
        return action instanceof PayoutAction ? action.apply(ledger) : applyExclusively(action);
    }

    /** Applies one action at a time, so that two never spend the same balance. */
    private synchronized <R> R applyExclusively(OperatorAction<R> action) {
        return action.apply(ledger);
    }

    /** Reads the ledger and the wallet's funds without blocking. A wallet that does not respond in time is left out. */
    public CompletableFuture<Finances> finances() {
        PayoutRun payouts = ledger.payouts();
        CompletableFuture<Long> wallet = payouts == null ? CompletableFuture.completedFuture(null) : payouts.funds();
        // the ledger is read second: a payment in between then lowers the debt, and never shows as a shortfall
        return Timeouts.orElse(wallet, WALLET_WAIT_MS, null)
                .exceptionally(reportedByHealth -> null)
                .thenCompose(funds -> ledger.gate()
                        .query(accounting -> LedgerReports.finances(accounting).withWallet(funds)));
    }

    /** Returns what upstream pools have paid and what they have yet to pay for, without blocking. */
    public CompletableFuture<EarningsReport> earnings() {
        return ledger.gate().query(LedgerReports::earnings);
    }
}
