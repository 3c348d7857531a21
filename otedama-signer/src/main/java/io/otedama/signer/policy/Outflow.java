package io.otedama.signer.policy;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The most that some transactions can take out of the wallet together: for each address, and in fees. */
record Outflow(Map<String, Long> payees, long fees) {
    /** Transactions with one anchor exclude each other and count once. All others may confirm together. */
    static Outflow of(Collection<Spend> spends) {
        Map<String, Long> payees = new HashMap<>();
        long fees = 0;
        for (List<Spend> versions :
                spends.stream().collect(Collectors.groupingBy(Spend::anchor)).values()) {
            Map<String, Long> largest = new HashMap<>();
            long largestFee = 0;
            for (Spend version : versions) {
                version.payees().forEach((payee, amount) -> largest.merge(payee, amount, Math::max));
                largestFee = Math.max(largestFee, version.fee());
            }
            largest.forEach((payee, amount) -> payees.merge(payee, amount, Amounts::add));
            fees = Amounts.add(fees, largestFee);
        }
        return new Outflow(payees, fees);
    }

    /** Returns the addresses that would receive more than their allowance, and by how much. */
    Map<String, Long> excess(Map<String, Long> allowances) {
        Map<String, Long> excess = new HashMap<>();
        payees.forEach((payee, amount) -> {
            long allowance = allowances.getOrDefault(payee, 0L);
            if (amount > allowance) {
                excess.put(payee, amount - allowance);
            }
        });
        return excess;
    }

    /** Returns what the budget has to cover. */
    long exposure(Map<String, Long> allowances) {
        return Amounts.add(fees, Amounts.total(excess(allowances)));
    }
}
