package io.otedama.operator;

import static io.otedama.operation.Operation.LEDGER_RECONCILE;
import static io.otedama.operation.Operation.STATUS;

import io.otedama.OpenRestore;
import io.otedama.accounting.Accounting;
import io.otedama.accounting.RestoreState.Procedure;
import io.otedama.error.PoolException;
import io.otedama.internal.FutureResults;
import io.otedama.operation.Operation;
import io.otedama.payment.PayoutRun;
import io.otedama.spi.FundsRecord;
import org.jspecify.annotations.Nullable;

/** Ends a restore that the deprecated procedure has booked, and so its health issue. */
public record CloseRestoreAction() implements OperatorAction<CloseRestoreAction.Report> {

    private static final long WALLET_WAIT_MS = 30_000;

    /**
     * The effect of closing a restore.
     *
     * @param restore its state before; null if none is open, so that nothing is written
     * @param record the sequence of the journal record; null if there is none
     */
    public record Report(
            @Nullable OpenRestore restore, @Nullable Long record) {}

    @Override
    public Operation operation() {
        return Operation.LEDGER_CLOSE_RESTORE;
    }

    @Override
    public Report preview(CoinLedger ledger) {
        if (ledger.gate().ask(CloseRestoreAction::awaitsSheet)) {
            throw new PoolException("this ledger has an approved sheet, so only another one can close a restore. Run "
                    + LEDGER_RECONCILE.command().coin(ledger.chain()));
        }
        if (ledger.gate().ask(accounting -> accounting.restores().openGap().isPresent())) {
            requirePaymentsBooked(ledger);
        }
        return new Report(
                ledger.gate()
                        .ask(accounting -> RestoreReports.read(ledger, accounting))
                        .orElse(null),
                null);
    }

    @Override
    public Report apply(CoinLedger ledger) {
        Report plan = preview(ledger);
        return plan.restore == null
                ? plan
                : new Report(
                        plan.restore,
                        ledger.write(FundsRecord.restoreClosed(ledger.clock().epochMillis())));
    }

    private static boolean awaitsSheet(Accounting accounting) {
        return accounting.restore().procedure() == Procedure.SHEET
                && RestoreReports.openGap(accounting.restores(), accounting.reconciliations())
                        .isPresent();
    }

    private static void requirePaymentsBooked(CoinLedger ledger) {
        if (!ledger.isRunning()) {
            throw new PoolException(
                    "only a running pool can tell whether every lost payment is booked. Start it, and repeat the command");
        }
        if (ledger.gate().ask(Accounting::awaitsCoinbaseCheck)) {
            throw new PoolException(
                    "the pool has not finished checking the chain for coinbases that paid miners since the"
                            + " backup. Try again later; health reports it if the check fails");
        }
        PayoutRun payouts = ledger.payouts();
        if (payouts != null && hasUnbookedTransactions(payouts)) {
            throw new PoolException("the wallet has sent transactions that the ledger lacks. First resolve what "
                    + STATUS.command() + " reports while the pool runs");
        }
    }

    private static boolean hasUnbookedTransactions(PayoutRun payouts) {
        return FutureResults.await(
                payouts.inspect(access -> {
                    access.requireSynced();
                    return access.hasUnbookedTransactions();
                }),
                WALLET_WAIT_MS,
                "could not compare the wallet's payments with the restored ledger");
    }
}
