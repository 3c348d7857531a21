package io.otedama.coin;

import static io.otedama.operation.Operation.ACCOUNT_RESUME;

import io.otedama.accounting.Accounting;
import io.otedama.chain.CoinUnit;
import io.otedama.chain.Network;
import io.otedama.health.HealthCode;
import io.otedama.internal.Plurals;
import io.otedama.payment.Payables;
import io.otedama.payment.PaymentPlanner;
import io.otedama.payment.PaymentPolicy;
import io.otedama.payment.PayoutPlan.Skipped.Reason;
import io.otedama.pipeline.BooksGate;
import io.otedama.spi.ComponentHealth;
import java.util.LongSummaryStatistics;
import org.jspecify.annotations.Nullable;

/** Reports the accounts that are due while transfers are suspended after a restore. */
public final class SuspendedTransfers {
    public static final String REMEDY = "Repeat the account changes that the backup lacks, then run "
            + ACCOUNT_RESUME.command() + " (POST admin/accounts/resume).";

    private SuspendedTransfers() {}

    public static boolean isSuspended(Accounting accounting) {
        return accounting.transfers().isSuspended(accounting.restoreStatus());
    }

    /** Returns null unless transfers are suspended. Blocks on the ledger. */
    public static @Nullable ComponentHealth health(
            String component, Network chain, PaymentPolicy policy, BooksGate gate, long nowMillis) {
        Payables payables = gate.ask(
                accounting -> isSuspended(accounting) ? Payables.read(accounting, nowMillis, nowMillis) : null);
        if (payables == null) {
            return null;
        }
        PaymentPlanner planner = new PaymentPlanner(policy, chain);
        LongSummaryStatistics due = payables.accounts().stream()
                .filter(payable ->
                        payable.standing().isNamed() || payable.standing().hasUnpaidTransfer())
                .filter(payable -> planner.skipReason(payable, nowMillis) == Reason.TRANSFERS_SUSPENDED)
                .mapToLong(Payables.Payable::amount)
                .summaryStatistics();
        if (due.getCount() == 0) {
            return ComponentHealth.up(component, HealthCode.TRANSFERS_SUSPENDED.cause() + "; none is due")
                    .withRemedy(REMEDY);
        }
        String detail = HealthCode.TRANSFERS_SUSPENDED.cause() + "; "
                + CoinUnit.of(chain).format(due.getSum()) + " " + CoinUnit.symbolOf(chain) + " is due to "
                + Plurals.count(due.getCount(), "account");
        return ComponentHealth.degraded(component, detail).dueTo(HealthCode.TRANSFERS_SUSPENDED, REMEDY);
    }
}
