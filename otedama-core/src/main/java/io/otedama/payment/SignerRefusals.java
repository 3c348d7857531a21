package io.otedama.payment;

import io.otedama.payment.PayoutPlan.Payee;
import io.otedama.payment.context.Obstacle;
import io.otedama.payment.context.Obstacle.Occurrence;
import io.otedama.payment.context.PaymentLedger;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The payees that the signer has refused, until they are paid or no longer due. Confined to the payment thread, except for
 * {@link #problem}.
 */
final class SignerRefusals {
    /** Each attempt journals its locks, so it is not repeated in every round. */
    private static final Duration RETRY_DELAY = Duration.ofMinutes(1);

    private final PaymentLedger ledger;
    private final Map<Integer, Refusal> byAccount = new HashMap<>();
    private long retryNs;
    private volatile Optional<RefusalAdvice> advice = Optional.empty();

    SignerRefusals(PaymentLedger ledger) {
        this.ledger = ledger;
        this.retryNs = ledger.clock().nanoTime();
    }

    /** Ends the delay, because the signer may decide differently now. */
    void retryNow() {
        retryNs = ledger.clock().nanoTime();
    }

    private boolean isRetryDue() {
        return ledger.clock().nanoTime() - retryNs >= 0;
    }

    /** Returns the payees of a plan that are to be tried in this round. */
    List<Payee> toTry(PayoutPlan plan) {
        return (isRetryDue() ? plan : plan.restrictedTo(account -> !byAccount.containsKey(account))).allPayees();
    }

    /** Takes the outcome of an attempt at this plan, even one that has failed. */
    void onRun(PayoutPlan plan, BatchSearch search) {
        if (byAccount.isEmpty() && search.refused().isEmpty()) {
            return;
        }
        byAccount.keySet().retainAll(BatchSearch.accounts(plan.batches()));
        byAccount.keySet().removeAll(BatchSearch.accounts(search.made()));
        byAccount.putAll(search.refused());
        if (!search.refused().isEmpty() && isRetryDue()) {
            retryNs = ledger.clock().nanoTime() + RETRY_DELAY.toNanos();
        }
        Optional<RefusalAdvice> next =
                byAccount.isEmpty() ? Optional.empty() : Optional.of(RefusalAdvice.of(byAccount.values(), ledger));
        if (!next.equals(advice)) {
            next.ifPresent(RefusalAdvice::logFurtherCommands);
            advice = next;
        }
    }

    /** Notes that no run has anybody left to pay. */
    void clear() {
        byAccount.clear();
        advice = Optional.empty();
    }

    Optional<Occurrence> problem() {
        return advice.map(current -> Obstacle.SIGNER_REFUSES.withDetail(current.detail()));
    }
}
