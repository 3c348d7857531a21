package io.otedama.payment;

import io.otedama.account.Payout;
import io.otedama.accounting.SplitTotals;
import io.otedama.internal.Apportionment;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Divides a named account's balance among its payout addresses. */
record Split(List<Payout.Part> parts) {
    /**
     * Divides a positive amount so that the addresses' totals approach their parts. An address that already has more than
     * its part gets nothing. Money that has returned from an earlier split goes to the addresses that lack their part of it.
     *
     * @return base units by address, without zeros
     */
    Map<String, Long> divide(long amount, SplitTotals earlier) {
        long id = SplitTotals.idOf(parts);
        long returned = Math.min(amount, earlier.returnedFromOtherThan(id));
        long[] ofReturned = returned > 0 ? evenOut(returned, inherit(earlier.retained())) : new long[parts.size()];
        long[] ofRest = evenOut(amount - returned, inOrderOfParts(earlier.under(id)));
        Map<String, Long> amounts = new LinkedHashMap<>();
        for (int i = 0; i < parts.size(); i++) {
            long share = ofReturned[i] + ofRest[i];
            if (share > 0) {
                amounts.put(parts.get(i).address(), share);
            }
        }
        return amounts;
    }

    private long[] evenOut(long amount, long[] given) {
        if (amount == 0) {
            return new long[given.length];
        }
        long[] targets = Apportionment.divide(
                Arrays.stream(given).reduce(amount, Math::addExact),
                parts.stream().mapToLong(Payout.Part::basisPoints).toArray());
        return Apportionment.divide(
                amount,
                IntStream.range(0, given.length)
                        .mapToLong(i -> Math.max(0, targets[i] - given[i]))
                        .toArray());
    }

    /** Maps the amounts of an earlier split to this one. New addresses take over those of the addresses that they replace. */
    private long[] inherit(Map<String, Long> earlier) {
        long[] given = inOrderOfParts(earlier);
        long ofRemoved = earlier.values().stream().mapToLong(Long::longValue).sum()
                - Arrays.stream(given).sum();
        long[] newParts = parts.stream()
                .mapToLong(part -> earlier.containsKey(part.address()) ? 0 : part.basisPoints())
                .toArray();
        if (ofRemoved > 0 && Arrays.stream(newParts).sum() > 0) {
            long[] inherited = Apportionment.divide(ofRemoved, newParts);
            Arrays.setAll(given, i -> given[i] + inherited[i]);
        }
        return given;
    }

    private long[] inOrderOfParts(Map<String, Long> byAddress) {
        return parts.stream()
                .mapToLong(part -> byAddress.getOrDefault(part.address(), 0L))
                .toArray();
    }
}
