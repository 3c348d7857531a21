package io.otedama.operator;

import io.otedama.Reconciliation;
import io.otedama.Reconciliation.Edits;
import io.otedama.accounting.Accounting;
import io.otedama.chain.Network;
import io.otedama.coin.SchemeUpdates;
import io.otedama.error.PoolException;
import io.otedama.operation.Operation;
import io.otedama.recovery.sheet.Reconciler;
import io.otedama.recovery.sheet.RestoredCoin;
import org.jspecify.annotations.Nullable;

/**
 * Shows the reconciliation sheet of a restored ledger as its preview, and approves that sheet when it is applied. It needs
 * a running pool.
 *
 * @param approve the id of the sheet that was shown with these edits; not used by the preview
 */
public record ReconcileAction(Edits edits, String approve) implements OperatorAction<ReconcileAction.Report> {
    /**
     * The sheet, and its approval.
     *
     * @param sheet null if there is nothing to reconcile, as when an approval is repeated
     * @param record the sequence of the journal record that completed the approval; null for a preview
     */
    public record Report(
            @Nullable Reconciliation sheet, @Nullable Long record) {}

    @Override
    public Operation operation() {
        return Operation.LEDGER_RECONCILE;
    }

    @Override
    public String describeArguments(Network chain) {
        return "sheet=" + approve;
    }

    @Override
    public Report preview(CoinLedger ledger) {
        return new Report(reconciler(ledger).sheet(edits).orElse(null), null);
    }

    @Override
    public Report apply(CoinLedger ledger) {
        Reconciler.Approved approved = reconciler(ledger).approve(approve, edits);
        return new Report(approved.sheet(), approved.record());
    }

    private static Reconciler reconciler(CoinLedger ledger) {
        SchemeUpdates schemes = ledger.schemeUpdates();
        if (schemes == null) {
            throw new PoolException("only a running pool can reconcile its ledger, because that needs its nodes and"
                    + " its wallet. Start it, and repeat the command");
        }
        JournalFormat.require(ledger.gate().ask(Accounting::supportsReconciliation), "reconciliation sheets");
        return new Reconciler(new RestoredCoin(
                ledger.chain(),
                !ledger.chain().equals(ledger.accountScope().coins().get(0).chain()),
                ledger.gate(),
                ledger.accountScope().coins().get(0).gate(),
                ledger.clock(),
                ledger.payouts(),
                ledger.fundsAudit(),
                schemes));
    }
}
