package io.otedama.recovery.frozen.accounting;

import io.otedama.internal.StoredTimes;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import java.util.Map;
import java.util.TreeMap;

/**
 * The recent offsets that {@linkplain RepeatedTransfers transfers} have made. No command's result shows them, so the ledger
 * keeps them for the health report. Amounts are in base units. Not thread-safe.
 */
public final class LateOffsets {
    /** One account's offsets, by the id of the payment that each was made against. */
    private record Offsets(Map<Long, Long> byPayment, long untilMillis) {}

    private final Map<String, Offsets> byAccount = new TreeMap<>();
    private final StoredTimes storedTimes = new StoredTimes();

    LateOffsets() {}

    void add(String account, long paymentId, long amount, long nowMillis) {
        Offsets earlier = byAccount.get(account);
        Map<Long, Long> reported =
                earlier != null && nowMillis < earlier.untilMillis ? earlier.byPayment : new TreeMap<>();
        reported.merge(paymentId, amount, Math::addExact);
        byAccount.put(account, new Offsets(reported, nowMillis + Overpayments.REPORTED_MS));
    }

    /** Notes an additional credit, with which the operator makes up for offsets, those of the oldest payment first. */
    public void onAdditional(String account, long amount) {
        byAccount.computeIfPresent(account, (name, offsets) -> {
            long left = amount;
            for (Map.Entry<Long, Long> offset : offsets.byPayment.entrySet()) {
                long madeUp = Math.min(left, offset.getValue());
                offset.setValue(offset.getValue() - madeUp);
                left -= madeUp;
            }
            offsets.byPayment.values().removeIf(rest -> rest == 0);
            return offsets.byPayment.isEmpty() ? null : offsets;
        });
    }

    /** Returns the account's offsets that no additional credit has made up for, by payment id. */
    Map<Long, Long> of(String account) {
        Offsets offsets = byAccount.get(account);
        return offsets == null ? Map.of() : offsets.byPayment;
    }

    /** Forgets the offsets that a cancellation has refunded, so that the operator does not credit them again. */
    void onCancelled(long paymentId) {
        byAccount.values().forEach(offsets -> offsets.byPayment.remove(paymentId));
        byAccount.values().removeIf(offsets -> offsets.byPayment.isEmpty());
    }

    /** Returns the amounts that are to be reported at this time, by named account. */
    public Map<String, Long> at(long nowMillis) {
        Map<String, Long> amounts = new TreeMap<>();
        byAccount.forEach((account, offsets) -> {
            if (nowMillis - storedTimes.corrected(offsets.untilMillis - Overpayments.REPORTED_MS, nowMillis)
                    < Overpayments.REPORTED_MS) {
                amounts.put(account, offsets.byPayment.values().stream().reduce(0L, Math::addExact));
            }
        });
        return amounts;
    }

    void write(StateWriter out) {
        out.putAll(
                byAccount,
                (account, offsets) -> out.putText(account)
                        .putAll(
                                offsets.byPayment,
                                (id, amount) -> out.putLong(id).putLong(amount))
                        .putLong(offsets.untilMillis));
    }

    void read(StateReader in) {
        byAccount.putAll(in.getMap(
                in::getText, () -> new Offsets(new TreeMap<>(in.getMap(in::getLong, in::getLong)), in.getLong())));
    }
}
