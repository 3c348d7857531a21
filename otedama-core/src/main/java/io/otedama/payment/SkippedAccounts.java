package io.otedama.payment;

import static io.otedama.operation.Operation.ACCOUNT_CREATE;
import static io.otedama.operation.Operation.ACCOUNT_RESUME;
import static io.otedama.operation.Operation.PAYOUT_PLAN;

import io.otedama.chain.Network;
import io.otedama.internal.Plurals;
import io.otedama.payment.PayoutPlan.Skipped.Reason;
import io.otedama.payment.context.Obstacle;
import java.util.Optional;

/**
 * The accounts that payout runs skip although they have a balance.
 *
 * @param rejected how many the node rejects
 * @param unaddressed how many have a name that is not an address
 * @param isUnaddressedDue whether one of those has reached the payout threshold
 * @param suspended how many are due, but wait until transfers are resumed
 */
record SkippedAccounts(long rejected, long unaddressed, boolean isUnaddressedDue, long suspended) {
    static final SkippedAccounts NONE = new SkippedAccounts(0, 0, false, 0);

    static SkippedAccounts of(PayoutPlan plan, long threshold) {
        return new SkippedAccounts(
                plan.skipped(Reason.REFUSED_BY_NODE),
                plan.skipped(Reason.NOT_AN_ADDRESS),
                plan.skipped().stream()
                        .anyMatch(entry -> entry.reason() == Reason.NOT_AN_ADDRESS && entry.payable() >= threshold),
                plan.skipped(Reason.TRANSFERS_SUSPENDED));
    }

    /** Returns the obstacle, if a balance is due and cannot be paid. */
    Optional<Obstacle> obstacle() {
        if (rejected > 0) {
            return Optional.of(Obstacle.PAYEE_REJECTED);
        }
        return isUnaddressedDue ? Optional.of(Obstacle.NO_ADDRESS) : Optional.empty();
    }

    /** Describes the rejected accounts; empty if there are none. */
    String describeRejected(Network chain) {
        return rejected == 0
                ? ""
                : Plurals.count(rejected, "account is", "accounts are") + " skipped because the node rejects every"
                        + " payment to " + (rejected == 1 ? "it" : "them") + "; the pool retries once a day, see "
                        + PAYOUT_PLAN.command().coin(chain);
    }

    /**
     * Describes the accounts whose names are not addresses; empty if there are none. A custom authenticator may create
     * such accounts.
     */
    String describeUnaddressed(Network chain) {
        return unaddressed == 0
                ? ""
                : Plurals.count(unaddressed, "account") + " cannot be paid because the name is not an address; see "
                        + PAYOUT_PLAN.command().coin(chain) + ", and register each with "
                        + ACCOUNT_CREATE
                                .command()
                                .with("--adopt")
                                .with("--pay-to", "ADDRESS")
                                .coin(chain);
    }

    /** Describes the accounts that wait for the operator after a restore; empty if there are none. */
    String describeSuspended() {
        return suspended == 0
                ? ""
                : Plurals.count(suspended, "account is", "accounts are")
                        + " skipped because payouts to named accounts are suspended after a"
                        + " restore; repeat the account changes that the backup lacks, then run "
                        + ACCOUNT_RESUME.command();
    }
}
