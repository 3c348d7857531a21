package io.otedama.payment;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.Customers;
import io.otedama.ledger.Bucket;
import io.otedama.payment.PayoutPlan.Transfer;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** Takes the amounts of one manual payment from a copy of its payees' balances. Amounts are in base units. Not thread-safe. */
final class ManualDebits {
    private final Map<Integer, Long> owed = new HashMap<>();

    /** What a name has already transferred to an address, by a payout run or in a booking that was interrupted. */
    private final Map<Route, Long> waiting = new HashMap<>();

    private final Map<String, Map<String, Long>> transfers = new LinkedHashMap<>();

    /** What is taken for an address without a name. */
    private final Map<Integer, Long> unnamed = new HashMap<>();

    private record Route(int source, int account) {
        static Route of(ManualPayee payee) {
            return new Route(payee.source(), payee.account());
        }
    }

    /** Reads the ledger, on its thread. */
    ManualDebits(Accounting accounting, List<ManualPayee> payees) {
        for (ManualPayee payee : payees) {
            for (int account : List.of(payee.source(), payee.account())) {
                // A block may have paid the balance since the operator did. Its payment then becomes an advance.
                owed.put(
                        account,
                        account < 0
                                ? 0
                                : Math.max(
                                        0,
                                        accounting.ledger().balance(account, Bucket.PAYABLE)
                                                + accounting.carries().held(account)));
            }
            accounting
                    .transfers()
                    .unpaid()
                    .at(payee.account())
                    .forEach((source, amount) -> waiting.put(new Route(source, payee.account()), amount));
        }
    }

    private ManualDebits(ManualDebits other) {
        owed.putAll(other.owed);
        waiting.putAll(other.waiting);
    }

    /** Returns the most that {@link #take} can take for this payee. */
    long available(ManualPayee payee) {
        return owed.getOrDefault(payee.source(), 0L) + transferred(payee);
    }

    private long transferred(ManualPayee payee) {
        return Math.min(waiting.getOrDefault(Route.of(payee), 0L), owed.getOrDefault(payee.account(), 0L));
    }

    void take(ManualPayee payee, long amount) {
        long atAddress = Math.min(amount, transferred(payee));
        waiting.merge(Route.of(payee), -atAddress, Math::addExact);
        owed.merge(payee.account(), -atAddress, Math::addExact);
        owed.merge(payee.source(), atAddress - amount, Math::addExact);
        String address = payee.address();
        if (address == null) {
            unnamed.merge(payee.account(), amount, Math::addExact);
        } else if (amount > atAddress) {
            transfers
                    .computeIfAbsent(payee.name(), name -> new LinkedHashMap<>())
                    .merge(address, amount - atAddress, Math::addExact);
        }
    }

    /**
     * Returns the named accounts whose unpaid transfers the ledger would count as paid in place of this payee's. A payment records only
     * the address, and takes the transfers there in the order of their accounts. Call it after all amounts are taken.
     */
    List<Integer> displacedBy(ManualPayee payee) {
        Map<Integer, Long> ahead = new TreeMap<>();
        waiting.forEach((route, amount) -> {
            if (route.account == payee.account() && route.source < payee.source() && amount > 0) {
                ahead.put(route.source, amount);
            }
        });
        long total = ahead.values().stream().reduce(0L, Math::addExact);
        return payee.address() == null || total <= unnamed.getOrDefault(payee.account(), 0L)
                ? List.of()
                : List.copyOf(ahead.keySet());
    }

    /** Returns what is left for each payee. A balance that several of them draw on counts for the first. */
    long[] remainders(List<ManualPayee> payees) {
        ManualDebits copy = new ManualDebits(this);
        long[] remainders = new long[payees.size()];
        for (int i = 0; i < remainders.length; i++) {
            remainders[i] = copy.available(payees.get(i));
            copy.take(payees.get(i), remainders[i]);
        }
        return remainders;
    }

    /** Returns the transfers that must precede the payment. */
    List<Transfer> transfers(Customers customers) {
        return transfers.entrySet().stream()
                .map(entry -> new Transfer(
                        entry.getKey(),
                        Objects.requireNonNull(customers.find(entry.getKey())).version(),
                        entry.getValue()))
                .toList();
    }
}
