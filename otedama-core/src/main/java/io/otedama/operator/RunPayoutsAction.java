package io.otedama.operator;

import io.otedama.error.PoolException;
import io.otedama.operation.Operation;
import io.otedama.payment.PayoutPlan;
import io.otedama.payment.PayoutRun;
import io.otedama.payment.PayoutStatus;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Approves a payout run, and reports what its first round has paid; see {@link PayoutRun#approveOnce}. */
public record RunPayoutsAction() implements OperatorAction<RunPayoutsAction.Report> {

    /**
     * @param completed whether everybody who was due has been paid
     * @param paused whether payouts wait to be released
     * @param paid base units by address
     */
    public record Report(
            PayoutStatus status, boolean completed, boolean paused, int payments, Map<String, Long> paid) {}

    @Override
    public Operation operation() {
        return Operation.PAYOUT_APPROVE;
    }

    /** Like a scheduled run, it does not hold up other actions. */
    @Override
    public boolean takesTurns() {
        return false;
    }

    @Override
    public String describeResult(Report report) {
        return report.completed ? "" : "not everything is paid: " + report.status.reason();
    }

    @Override
    public Report preview(CoinLedger ledger) {
        throw new PoolException("a payout run has no dry run. Read the payout plan instead");
    }

    @Override
    public Report apply(CoinLedger ledger) {
        PayoutRun payouts = ledger.requirePayouts();
        return PayoutAction.await(payouts.approveOnce((before, made) -> report(payouts, before, made)));
    }

    private static Report report(PayoutRun payouts, PayoutStatus before, List<PayoutPlan.Batch> made) {
        PayoutStatus status = payouts.status();
        Map<String, Long> paid = new LinkedHashMap<>();
        made.stream()
                .flatMap(batch -> batch.payees().stream())
                .forEach(payee -> paid.merge(payee.address(), payee.output().amount(), Math::addExact));
        boolean completed = status.completedRuns() > before.completedRuns();
        return new Report(status, completed, !completed && payouts.isHeldByOperator(), made.size(), paid);
    }
}
