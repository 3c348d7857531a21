package io.otedama.signer.policy;

import io.otedama.internal.Plurals;
import java.util.Map;

/** Thrown for a valid transaction that the budget does not cover. */
public final class OverBudgetException extends RejectedRequestException {
    private static final long serialVersionUID = 1L;

    private final transient Map<String, Long> payees;
    private final boolean isForFees;

    OverBudgetException(Map<String, Long> payees, boolean isForFees, long budget) {
        super(
                OVER_BUDGET,
                "the signer's budget of " + budget + " base units does not cover "
                        + (isForFees
                                ? "the fee together with the open signatures"
                                : "what " + Plurals.count(payees.size(), "address", "addresses")
                                        + " would receive beyond allowances, and its reserve for fees"));
        this.payees = payees;
        this.isForFees = isForFees;
    }

    /** Returns the payees to omit, each with the amount by which it would exceed its allowance. */
    public Map<String, Long> payees() {
        return payees;
    }

    /** Returns whether the transaction would not fit even without any payee. */
    public boolean isForFees() {
        return isForFees;
    }
}
