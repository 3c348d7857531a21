package io.otedama.operator;

import io.otedama.accounting.Accounting;
import io.otedama.operation.Operation;
import io.otedama.spi.FundsRecord;
import org.jspecify.annotations.Nullable;

/** Records that the operator means to run a new ledger beside a wallet that a pool has used before. */
public record ConfirmNewLedgerAction() implements OperatorAction<ConfirmNewLedgerAction.Report> {
    /**
     * The effect of the confirmation.
     *
     * @param needed false if the ledger is not in doubt, so that nothing is written
     * @param record the sequence of its journal record; null if there is none
     */
    public record Report(boolean needed, @Nullable Long record) {}

    @Override
    public Operation operation() {
        return Operation.LEDGER_CONFIRM_NEW;
    }

    @Override
    public Report preview(CoinLedger ledger) {
        return new Report(ledger.gate().ask(ConfirmNewLedgerAction::isInDoubt), null);
    }

    @Override
    public Report apply(CoinLedger ledger) {
        Report plan = preview(ledger);
        return plan.needed
                ? new Report(
                        true,
                        ledger.write(
                                FundsRecord.newLedgerConfirmed(ledger.clock().epochMillis())))
                : plan;
    }

    private static boolean isInDoubt(Accounting accounting) {
        return !accounting.origin().unconfirmedEvidence().isEmpty();
    }
}
