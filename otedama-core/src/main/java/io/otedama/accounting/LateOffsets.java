package io.otedama.accounting;

import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;

/**
 * The recent offsets that {@linkplain RepeatedTransfers transfers} have made. No command's result shows them, so the ledger
 * keeps them for the health report. Amounts are in base units. Not thread-safe.
 */
public final class LateOffsets {
    private static final long REPORTED_MS = Duration.ofDays(1).toMillis();

    private record Offset(long amount, long untilMillis) {}

    private final Map<String, Offset> byAccount = new TreeMap<>();

    LateOffsets() {}

    void add(String account, long amount, long nowMillis) {
        Offset earlier = byAccount.get(account);
        long reported = earlier != null && nowMillis < earlier.untilMillis ? earlier.amount : 0;
        byAccount.put(account, new Offset(Math.addExact(reported, amount), nowMillis + REPORTED_MS));
    }

    /** Notes an additional credit, with which the operator makes up for an offset. */
    void onAdditional(String account, long amount) {
        byAccount.computeIfPresent(
                account,
                (name, offset) ->
                        offset.amount <= amount ? null : new Offset(offset.amount - amount, offset.untilMillis));
    }

    /** Returns the amounts that are to be reported at this time, by named account. */
    public Map<String, Long> at(long nowMillis) {
        Map<String, Long> amounts = new TreeMap<>();
        byAccount.forEach((account, offset) -> {
            if (nowMillis < offset.untilMillis) {
                amounts.put(account, offset.amount);
            }
        });
        return amounts;
    }

    void write(StateWriter out) {
        out.putAll(
                byAccount,
                (account, offset) -> out.putText(account).putLong(offset.amount).putLong(offset.untilMillis));
    }

    void read(StateReader in) {
        byAccount.putAll(in.getMap(in::getText, () -> new Offset(in.getLong(), in.getLong())));
    }
}
