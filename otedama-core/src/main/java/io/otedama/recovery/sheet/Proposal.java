package io.otedama.recovery.sheet;

import io.otedama.internal.Apportionment;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The division of a restore's lost income that the pool proposes. It is a pure function of amounts, which are in base units.
 *
 * <ol>
 *   <li>What an account was paid beyond its restored balance counts as earned, and is covered first.
 *   <li>The rest goes to the accounts whose expected part exceeds that excess, in proportion to the difference.
 *   <li>{@code pool:fee} takes what is left, and so bears a deficit. It has no part here.
 * </ol>
 *
 * <p>Under a per-share scheme the reserve has paid for the shares. It covers the excesses, and nobody else's part shrinks.
 *
 * @param parts by account
 * @param unattributed the miners' income that is left because nothing shows who earned it
 */
record Proposal(Map<String, Long> parts, long unattributed) {
    /**
     * Lost income after the pool's fee.
     *
     * @param parts what each account has earned of it, if the lost work was like the backup's
     * @param unattributed what that work does not explain
     */
    record Expected(Map<String, Long> parts, long unattributed) {
        Expected plus(Expected other) {
            Map<String, Long> sums = new TreeMap<>(parts);
            other.parts.forEach((account, part) -> sums.merge(account, part, Math::addExact));
            return new Expected(sums, Math.addExact(unattributed, other.unattributed));
        }
    }

    /** @param excess what each account was paid beyond its restored balance */
    static Proposal of(Map<String, Long> excess, Expected expected, boolean paysPerShare) {
        SortedMap<String, Long> unpaid = new TreeMap<>(expected.parts);
        unpaid.replaceAll((account, part) -> part - excess.getOrDefault(account, 0L));
        unpaid.values().removeIf(difference -> difference <= 0);
        long rest = Math.addExact(sum(expected.parts), expected.unattributed) - sum(excess);

        Map<String, Long> parts = new TreeMap<>(excess);
        if (paysPerShare) {
            unpaid.forEach((account, difference) -> parts.merge(account, difference, Math::addExact));
            long unattributed = Math.max(0, Math.min(rest - sum(unpaid), expected.unattributed));
            parts.merge(PoolAccounts.RESERVE, rest - sum(unpaid) - unattributed, Math::addExact);
            return new Proposal(parts, unattributed);
        }
        long shared = Math.max(0, Math.min(rest, sum(unpaid)));
        divide(shared, unpaid).forEach((account, part) -> parts.merge(account, part, Math::addExact));
        return new Proposal(parts, Math.max(0, rest - shared));
    }

    /** Divides an amount exactly by positive weights. Ties go to the account whose name comes first. */
    static Map<String, Long> divide(long amount, SortedMap<String, Long> weights) {
        Map<String, Long> parts = new TreeMap<>();
        if (amount > 0) {
            long[] divided = Apportionment.divide(
                    amount, weights.values().stream().mapToLong(Long::longValue).toArray());
            int index = 0;
            for (String account : weights.keySet()) {
                parts.put(account, divided[index++]);
            }
        }
        return parts;
    }

    static long sum(Map<String, Long> amounts) {
        return amounts.values().stream().reduce(0L, Math::addExact);
    }
}
