package io.otedama.pool.data.amounts;

import io.otedama.payment.PayoutPlan.Skipped;
import java.util.Locale;

/** The words with which {@code payout plan} marks the accounts that are not to be paid. A list of payments skips those rows. */
public final class PlanStates {
    /** The state of a named account whose balance is also in the rows of its addresses. */
    public static final String TRANSFERRED = "to be transferred";

    private PlanStates() {}

    public static String of(Skipped.Reason reason) {
        return reason.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
