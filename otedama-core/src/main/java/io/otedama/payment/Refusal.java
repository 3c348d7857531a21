package io.otedama.payment;

import io.otedama.chain.Hex;
import io.otedama.error.SignerRefusedException;
import io.otedama.payment.PayoutPlan.Payee;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Why the signer has refused one payee.
 *
 * @param excess the base units of allowance that its address lacks. Accounts that share an address share this amount
 * @param isBudgetSpent see {@link SignerRefusedException#isBudgetSpent}
 */
record Refusal(int account, String address, long excess, boolean isBudgetSpent) {
    /** Returns this refusal without an amount for {@code signer allow}. */
    Refusal withoutExcess() {
        return new Refusal(account, address, 0, isBudgetSpent);
    }

    /** Returns a refusal for each of these payees that the signer has named. */
    static List<Refusal> of(List<Payee> payees, SignerRefusedException e) {
        Map<String, Long> excess = new HashMap<>(e.excess());
        List<Refusal> refusals = new ArrayList<>();
        for (Payee payee : payees) {
            Long units = excess.replace(Hex.encode(payee.output().script()), 0L);
            if (units != null) {
                refusals.add(new Refusal(payee.account(), payee.address(), units, e.isBudgetSpent()));
            }
        }
        if (refusals.isEmpty()) {
            throw e; // Omitting nobody would repeat the same request forever.
        }
        return refusals;
    }
}
