package io.otedama.payment;

import io.otedama.error.PoolException;
import io.otedama.payment.context.Obstacle;
import io.otedama.payment.context.PaymentContext;
import java.util.Optional;

/**
 * Keeps the count of {@link SkippedAccounts} current for the payout status and health. Updated on the payment thread;
 * any thread may call {@link #obstacle} and {@link #expectNamedAccounts}.
 */
final class SkipWarnings {
    private enum Count {
        /** No count has been made yet, or the node has rejected payees since the last one. */
        OUTDATED,
        CURRENT
    }

    private final PaymentContext context;
    private final PaymentPolicy policy;
    private final PaymentPlanner planner;
    private final FailureReports reports;
    private volatile SkippedAccounts skipped = SkippedAccounts.NONE;
    private volatile boolean expectsNamedAccounts;
    private Count count = Count.OUTDATED;
    private boolean areUnaddressedReported;

    SkipWarnings(PaymentContext context, PaymentPolicy policy, PaymentPlanner planner, FailureReports reports) {
        this.context = context;
        this.policy = policy;
        this.planner = planner;
        this.reports = reports;
    }

    /** Takes the count from the plan of a run that has ended or failed, and reports the payees that the node rejected. */
    void onRun(PayoutPlan plan, BatchSearch search) {
        skipped = SkippedAccounts.of(plan, policy.threshold());
        count = search.rejected().isEmpty() ? Count.CURRENT : Count.OUTDATED;
        if (!search.made().isEmpty()) { // If nobody was paid, the wallet is at fault rather than these payees.
            search.rejected()
                    .forEach((payee, reason) ->
                            reports.report(new PoolException("the node rejects every payment to " + payee.address()
                                    + ", so it is skipped for a day; the other miners were paid: " + reason)));
        }
    }

    /** Returns the skipped accounts. While one is due they are counted again, so that a fix shows before the next run. */
    SkippedAccounts refresh() {
        if (count == Count.OUTDATED || skipped.obstacle().isPresent() || skipped.suspended() > 0) {
            PayoutPlan withAllRejections = planner.payments(
                    Payables.read(context.ledger(), 0), context.clock().epochMillis());
            skipped = SkippedAccounts.of(withAllRejections, policy.threshold());
            count = Count.CURRENT;
        }
        return skipped;
    }

    /** Reports the accounts whose names are not addresses, the first time that there are any. */
    void reportUnaddressedOnce() {
        if (skipped.unaddressed() > 0 && !areUnaddressedReported) {
            areUnaddressedReported = true;
            reports.report(new PoolException(
                    skipped.describeUnaddressed(context.ledger().network())));
        }
    }

    /** See {@link PayoutRun#expectNamedAccounts}. */
    void expectNamedAccounts() {
        expectsNamedAccounts = true;
    }

    /** Returns the obstacle that degrades health, if any. */
    Optional<Obstacle> obstacle() {
        return skipped.obstacle().filter(problem -> problem != Obstacle.NO_ADDRESS || !expectsNamedAccounts);
    }
}
