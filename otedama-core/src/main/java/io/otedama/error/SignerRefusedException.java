package io.otedama.error;

import io.otedama.annotation.Internal;
import java.util.Map;

/** Thrown if a signer refuses a payment that exceeds its payees' allowances and the budget. Nothing was signed or locked. */
@Internal
public final class SignerRefusedException extends WalletException {
    private static final long serialVersionUID = 1L;

    private final transient Map<String, Long> excess;
    private final boolean isBudgetSpent;

    /** Reports the payees that the signer has named. */
    public SignerRefusedException(String message, Map<String, Long> excess, boolean isBudgetSpent) {
        super(Reason.REFUSED, message);
        this.excess = Map.copyOf(excess);
        this.isBudgetSpent = isBudgetSpent;
    }

    /** Returns the base units of allowance that each payee to omit lacks, by its script in hexadecimal. */
    public Map<String, Long> excess() {
        return excess;
    }

    /** Returns whether the budget does not even cover the fee. All payees are then named, also those without excess. */
    public boolean isBudgetSpent() {
        return isBudgetSpent;
    }
}
