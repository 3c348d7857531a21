package io.otedama.recovery.frozen.accounting;

import io.otedama.internal.StoredTimes;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Finds the accounts that may have an {@linkplain Overpayments offset} amount twice: from an additional credit, and from the
 * cancellation of the payment that it was offset against. Only the operator knows whether that credit made up for the offset
 * or was new, so no money is moved. Amounts are in base units. Not thread-safe.
 */
public final class DoubledCredits {
    private record Doubled(long amount, long sinceMillis) {}

    /** The offsets that an additional credit has followed, by payment id and account. */
    private final Map<Long, Map<String, Long>> madeUp = new TreeMap<>();

    private final Map<String, Doubled> byAccount = new TreeMap<>();
    private final StoredTimes storedTimes = new StoredTimes();

    DoubledCredits() {}

    /** @param offsets what has been offset of the account's credits, by payment id */
    void onAdditional(String account, long amount, Map<Long, Long> offsets) {
        offsets.forEach((paymentId, offset) -> madeUp.computeIfAbsent(paymentId, id -> new TreeMap<>())
                .compute(
                        account,
                        (name, earlier) -> earlier == null
                                ? Math.min(offset, amount)
                                : Math.max(earlier, Math.min(offset, Math.addExact(earlier, amount)))));
    }

    /** Forgets the other payments, whose cancellation refunds nothing. */
    void retainPayments(Set<Long> paymentIds) {
        madeUp.keySet().retainAll(paymentIds);
    }

    public void onCancelled(long paymentId, long nowMillis) {
        byAccount.values().removeIf(doubled -> nowMillis - doubled.sinceMillis >= Overpayments.REPORTED_MS);
        madeUp.getOrDefault(paymentId, Map.of())
                .forEach((account, amount) -> byAccount.merge(
                        account,
                        new Doubled(amount, nowMillis),
                        (earlier, later) -> new Doubled(Math.addExact(earlier.amount, amount), nowMillis)));
        madeUp.remove(paymentId);
    }

    /** Notes a correction that takes money from an account. */
    public void onTakenBack(String account, long amount) {
        byAccount.computeIfPresent(
                account,
                (name, doubled) ->
                        doubled.amount > amount ? new Doubled(doubled.amount - amount, doubled.sinceMillis) : null);
    }

    /** Returns the amounts that are to be reported at this time, by account. */
    public Map<String, Long> at(long nowMillis) {
        Map<String, Long> amounts = new TreeMap<>();
        byAccount.forEach((account, doubled) -> {
            if (nowMillis - storedTimes.corrected(doubled.sinceMillis, nowMillis) < Overpayments.REPORTED_MS) {
                amounts.put(account, doubled.amount);
            }
        });
        return amounts;
    }

    public void write(StateWriter out) {
        out.putAll(
                madeUp,
                (id, amounts) -> out.putLong(id)
                        .putAll(
                                amounts,
                                (account, amount) -> out.putText(account).putLong(amount)));
        out.putAll(
                byAccount,
                (account, doubled) ->
                        out.putText(account).putLong(doubled.amount).putLong(doubled.sinceMillis));
    }

    public void read(StateReader in) {
        madeUp.putAll(in.getMap(in::getLong, () -> new TreeMap<>(in.getMap(in::getText, in::getLong))));
        byAccount.putAll(in.getMap(in::getText, () -> new Doubled(in.getLong(), in.getLong())));
    }
}
