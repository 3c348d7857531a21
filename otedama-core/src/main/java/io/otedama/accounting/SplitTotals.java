package io.otedama.accounting;

import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.spi.TransferRecord;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * What a named account has transferred to each address under one split. A charge or a return may concern only some of the
 * addresses; the next transfers use these totals to restore the proportions. Immutable.
 *
 * @param splitId see {@link TransferRecord#splitId()}
 * @param amounts base units by address, net of returns
 */
public record SplitTotals(long splitId, Map<String, Long> amounts) {
    public static final SplitTotals NONE = new SplitTotals(TransferRecord.NO_SPLIT, Map.of());

    /** Copies the map. */
    public SplitTotals {
        amounts = Collections.unmodifiableMap(new TreeMap<>(amounts));
    }

    /** Returns the amounts if they were transferred under this split, and none otherwise. */
    public Map<String, Long> under(long currentSplitId) {
        return currentSplitId == splitId ? amounts : Map.of();
    }

    SplitTotals plus(TransferRecord transfer) {
        if (transfer.splitId() == TransferRecord.NO_SPLIT) {
            return NONE;
        }
        Map<String, Long> sums = new TreeMap<>(under(transfer.splitId()));
        transfer.amounts().forEach((address, amount) -> sums.merge(address, amount, Math::addExact));
        return new SplitTotals(transfer.splitId(), sums);
    }

    /** Deducts a return. It exceeds the address's total if the money was transferred under an earlier split. */
    SplitTotals minus(String address, long amount) {
        Map<String, Long> rest = new TreeMap<>(amounts);
        rest.computeIfPresent(address, (key, sum) -> Math.max(0, sum - amount));
        return new SplitTotals(splitId, rest);
    }

    void write(StateWriter out) {
        out.putLong(splitId)
                .putAll(amounts, (address, sum) -> out.putText(address).putLong(sum));
    }

    static SplitTotals read(StateReader in) {
        return new SplitTotals(in.getLong(), in.getMap(in::getText, in::getLong));
    }
}
