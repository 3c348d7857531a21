package io.otedama.accounting;

import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.spi.TransferRecord;
import java.math.BigInteger;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * What a named account has transferred to each address under one split. A charge or a return may concern only some of the
 * addresses; the next transfers use these totals to restore the proportions. Immutable.
 *
 * @param splitId see {@link TransferRecord#splitId()}
 * @param amounts base units by address, net of returns
 * @param returned base units that each address has returned since the latest transfer
 */
public record SplitTotals(long splitId, Map<String, Long> amounts, Map<String, Long> returned) {
    public static final SplitTotals NONE = new SplitTotals(TransferRecord.NO_SPLIT, Map.of(), Map.of());

    /** Copies the maps. */
    public SplitTotals {
        amounts = Collections.unmodifiableMap(new TreeMap<>(amounts));
        returned = Collections.unmodifiableMap(new TreeMap<>(returned));
    }

    /** Returns the amounts if they were transferred under this split, and none otherwise. */
    public Map<String, Long> under(long currentSplitId) {
        return currentSplitId == splitId ? amounts : Map.of();
    }

    /** Returns how much of the account's balance was divided under another split than this one, and has come back. */
    public long returnedFromOtherThan(long currentSplitId) {
        return currentSplitId == splitId
                ? 0
                : returned.values().stream().mapToLong(Long::longValue).sum();
    }

    /**
     * Returns what each address has retained of the transfers that the returned money was part of. If 81,000 of a 90:10
     * split have returned from the first address, the second has retained 9,000.
     */
    public Map<String, Long> retained() {
        Map<String, Long> retained = new TreeMap<>();
        for (String address : amounts.keySet()) {
            long received = returned.keySet().stream()
                    .mapToLong(returning -> receivedAlongside(address, returning))
                    .max()
                    .orElse(0);
            retained.put(address, received - returned.getOrDefault(address, 0L));
        }
        return retained;
    }

    private long receivedAlongside(String address, String returning) {
        return BigInteger.valueOf(returned.getOrDefault(returning, 0L))
                .multiply(BigInteger.valueOf(beforeReturns(address)))
                .divide(BigInteger.valueOf(beforeReturns(returning)))
                .longValueExact();
    }

    private long beforeReturns(String address) {
        return amounts.getOrDefault(address, 0L) + returned.getOrDefault(address, 0L);
    }

    SplitTotals plus(TransferRecord transfer) {
        // A transfer that completes an earlier split is out of proportion on purpose, and must not be evened out.
        if (transfer.splitId() == TransferRecord.NO_SPLIT || returnedFromOtherThan(transfer.splitId()) > 0) {
            return NONE;
        }
        Map<String, Long> sums = new TreeMap<>(under(transfer.splitId()));
        transfer.amounts().forEach((address, amount) -> sums.merge(address, amount, Math::addExact));
        return new SplitTotals(transfer.splitId(), sums, Map.of());
    }

    /** Deducts a return. It exceeds the address's total if the money was transferred under an earlier split. */
    SplitTotals minus(String address, long amount) {
        long deducted = Math.min(amount, amounts.getOrDefault(address, 0L));
        if (deducted == 0) {
            return this;
        }
        Map<String, Long> rest = new TreeMap<>(amounts);
        rest.merge(address, -deducted, Math::addExact);
        Map<String, Long> returns = new TreeMap<>(returned);
        returns.merge(address, deducted, Math::addExact);
        return new SplitTotals(splitId, rest, returns);
    }

    void write(StateWriter out) {
        out.putLong(splitId);
        out.putAll(amounts, (address, sum) -> out.putText(address).putLong(sum));
        out.putAll(returned, (address, sum) -> out.putText(address).putLong(sum));
    }

    static SplitTotals read(StateReader in) {
        return new SplitTotals(in.getLong(), in.getMap(in::getText, in::getLong), in.getMap(in::getText, in::getLong));
    }
}
