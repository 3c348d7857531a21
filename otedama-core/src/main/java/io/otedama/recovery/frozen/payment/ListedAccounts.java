package io.otedama.recovery.frozen.payment;

import io.otedama.account.Payout;
import io.otedama.accounting.MinerScripts;
import io.otedama.internal.Apportionment;
import io.otedama.recovery.frozen.payment.Charges.Excess;
import java.math.BigInteger;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.IntPredicate;
import java.util.stream.LongStream;

/**
 * What the ledger shows about the named accounts that list the addresses of one wallet transaction. A restored ledger
 * lacks both their earnings and those of the addresses, so this is evidence and rarely proof. Amounts are in base units.
 * Immutable.
 */
final class ListedAccounts {
    /** How far an amount may differ from its exact part, because both a split and a share of the fee are rounded. */
    private static final int ROUNDING = 2;

    private final MinerScripts miners;
    private final Map<Integer, Long> owed;
    private final IntPredicate hasEarned;

    /**
     * The largest excess at an address that only this account lists. A replaced address counts only if no current one has
     * an excess: the transaction may be older than the change.
     */
    private final Map<Integer, Excess> soleExcess = new HashMap<>();

    /**
     * @param owed the payable balances when the transaction was made
     * @param hasEarned whether the account of an address has mined or been credited, apart from transfers
     */
    ListedAccounts(Collection<Excess> excesses, MinerScripts miners, Map<Integer, Long> owed, IntPredicate hasEarned) {
        this.miners = miners;
        this.owed = Map.copyOf(owed);
        this.hasEarned = hasEarned;
        for (Excess excess : excesses) {
            List<Integer> listing = miners.listing(excess.output());
            if (listing.size() == 1) {
                int account = listing.get(0);
                Comparator<Excess> preference = Comparator.comparing((Excess one) -> basisPoints(account, one) > 0)
                        .thenComparingLong(Excess::amount);
                soleExcess.merge(account, excess, BinaryOperator.maxBy(preference));
            }
        }
    }

    long owed(int account) {
        return owed.getOrDefault(account, 0L);
    }

    boolean hasOwnEarnings(Excess excess) {
        return miners.accounts(excess.output()).stream().anyMatch(hasEarned::test);
    }

    /**
     * Returns whether an excess is just what a run would have transferred from the only account that lists the address.
     * That leaves no room for anybody else's money.
     */
    boolean matchesBalance(Excess excess) {
        List<Integer> listing = miners.listing(excess.output());
        if (listing.size() != 1 || owed(listing.get(0)) == 0) {
            return false;
        }
        long balance = owed(listing.get(0));
        return LongStream.of(balance, scale(balance, basisPoints(listing.get(0), excess), Payout.WHOLE))
                .anyMatch(expected -> Math.abs(excess.amount() - expected) <= ROUNDING);
    }

    /**
     * Divides an excess among the accounts that list its address. If several do, each one's part follows from its split
     * and from what its own address received.
     *
     * @return base units by account; empty if none lists the address, or those parts do not add up to the excess
     */
    Map<Integer, Long> divide(Excess excess) {
        List<Integer> listing = miners.listing(excess.output());
        if (listing.size() == 1) {
            return Map.of(listing.get(0), excess.amount());
        }
        long[] weights = new long[listing.size()];
        long tolerance = 0;
        for (int i = 0; i < weights.length; i++) {
            int account = listing.get(i);
            Excess own = soleExcess.get(account);
            if (own != null) {
                List<Payout.Part> split = miners.splitWith(account, own.output());
                int sharedPart = miners.basisPoints(split, excess.output());
                int ownPart = miners.basisPoints(split, own.output());
                weights[i] = scale(own.amount(), sharedPart, ownPart);
                tolerance += ROUNDING * (1L + sharedPart / ownPart);
            }
        }
        long sum = LongStream.of(weights).reduce(0, Math::addExact);
        if (sum == 0 || Math.abs(excess.amount() - sum) > tolerance) {
            return Map.of();
        }
        long[] amounts = Apportionment.divide(excess.amount(), weights);
        Map<Integer, Long> parts = new TreeMap<>();
        for (int i = 0; i < amounts.length; i++) {
            if (amounts[i] > 0) {
                parts.put(listing.get(i), amounts[i]);
            }
        }
        return parts;
    }

    private int basisPoints(int account, Excess excess) {
        return miners.basisPoints(account, excess.output());
    }

    private static long scale(long amount, int numerator, int denominator) {
        return BigInteger.valueOf(amount)
                .multiply(BigInteger.valueOf(numerator))
                .divide(BigInteger.valueOf(denominator))
                .longValueExact();
    }
}
