package io.otedama.operator;

import io.otedama.error.PoolException;
import io.otedama.operation.Operation;
import io.otedama.payment.PayoutPlan;
import io.otedama.payment.PayoutRun;
import io.otedama.payment.PayoutStatus;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Approves a payout run, and reports what its first round has paid; see {@link PayoutRun#approve()}. */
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
    public Report preview(CoinLedger ledger) {
        throw new PoolException("a payout run has no dry run. Read the payout plan instead");
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // Two runs may pay the same amounts.
    public Report apply(CoinLedger ledger) {
        PayoutRun payouts = ledger.requirePayouts();
        // A running pool has made earlier runs, and may be in the middle of one.
        PayoutPlan earlier = PayoutAction.await(payouts.inspect(betweenRounds -> payouts.lastMade()));
        PayoutStatus status = PayoutAction.await(payouts.approve());
        PayoutPlan latest = payouts.lastMade();
        List<PayoutPlan.Batch> made = latest == earlier ? List.of() : latest.batches();
        Map<String, Long> paid = new LinkedHashMap<>();
        made.stream()
                .flatMap(batch -> batch.payees().stream())
                .forEach(payee -> paid.merge(payee.address(), payee.output().amount(), Math::addExact));
        boolean completed = latest != earlier && status.state() == PayoutStatus.State.IDLE;
        return new Report(status, completed, !completed && payouts.isHeldByOperator(), made.size(), paid);
    }
}
