package io.otedama.pool.data;

import static io.otedama.operation.Operation.LEDGER_SHARE;

import io.otedama.OpenRestore;
import io.otedama.chain.Network;
import io.otedama.internal.Plurals;
import io.otedama.operator.CloseRestoreAction;
import io.otedama.operator.CloseRestoreAction.Report;
import io.otedama.operator.OperatorAction;
import java.time.Instant;
import java.util.Objects;
import picocli.CommandLine.Command;

/** The deprecated {@code ledger close-restore} command: finishes a restore that {@code payout book} has begun. */
@Command(
        name = "close-restore",
        hidden = true,
        description = "Deprecated: use 'ledger reconcile'. Finishes a restore that was begun with 'payout book', which"
                + " ends its health issue. The pool must be running.",
        footer = {
            "",
            "Health and the Operator page show the remaining steps. Exit code 1 while the wallet has transactions"
                    + " that the ledger lacks. Each merge-mined coin has its own restore; select it with --coin.",
            "",
            "Manual: docs/appendix/old-copies.md#the-deprecated-procedure"
        })
public final class LedgerCloseRestoreCommand extends ActionCommand<Report> {

    public LedgerCloseRestoreCommand() {
        super(Report.class);
    }

    @Override
    protected OperatorAction<Report> action(Network chain) {
        return new CloseRestoreAction();
    }

    @Override
    protected void print(Report report, Network chain) {
        if (isJson()) {
            output().json(report);
            return;
        }
        OpenRestore restore = report.restore();
        output().printResult("close-restore: record=" + Objects.toString(report.record(), "none")
                + (restore == null ? "" : figures(restore)));
        if (restore == null) {
            output().printMessage(
                            "nothing was written: no restore is open. A restored pool opens one at its first start");
        } else if (restore.rewards() > 0) {
            output().printMessage(Plurals.count(restore.rewards(), "lost reward is", "lost rewards are")
                    + " still to be shared with " + suggest(LEDGER_SHARE.command()));
        }
    }

    private static String figures(OpenRestore restore) {
        return " from=" + Instant.ofEpochMilli(restore.fromMillis()) + " to=" + Instant.ofEpochMilli(restore.toMillis())
                + " payments=" + restore.payments() + " booked=" + restore.booked() + " excess=" + restore.excess();
    }
}
