package io.otedama.accounting;

import io.otedama.internal.Apportionment128;
import io.otedama.ledger.AccountTable;
import io.otedama.ledger.LargestRemainder;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.payout.BlockWeights;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntBinaryOperator;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.agrona.collections.IntArrayList;

/**
 * An immutable map from account number to base units. It uses parallel arrays to save memory, because every immature
 * block holds one such map with an entry for each account in its payout window.
 */
public final class AccountAmounts {
    public static final AccountAmounts NONE = new AccountAmounts(new int[0], new long[0]);

    /** Receives one account's amount during iteration. */
    @FunctionalInterface
    public interface Receiver {
        void accept(int account, long amount);
    }

    /** The account numbers, in ascending order. */
    private final int[] accounts;

    private final long[] amounts;

    private AccountAmounts(int[] accounts, long[] amounts) {
        this.accounts = accounts;
        this.amounts = amounts;
    }

    static AccountAmounts of(Map<Integer, Long> byAccount) {
        TreeMap<Integer, Long> sorted = new TreeMap<>(byAccount);
        return new AccountAmounts(
                sorted.keySet().stream().mapToInt(Integer::intValue).toArray(),
                sorted.values().stream().mapToLong(Long::longValue).toArray());
    }

    /**
     * Divides an amount by weight with the largest remainder method, breaking ties by account name. The reserve
     * receives the part that no account has earned.
     *
     * @param amount must not be negative
     * @param excluded the accounts whose weights are ignored
     * @return parts that add up to the amount; empty if no weight counts
     */
    static AccountAmounts divide(long amount, BlockWeights weights, AccountAmounts excluded, AccountTable names) {
        IntArrayList accounts = new IntArrayList(weights.size() + 1, IntArrayList.DEFAULT_NULL_VALUE);
        IntPredicate isCounted = account -> account != AccountTable.RESERVE && !excluded.contains(account);
        boolean isReserveExcluded = excluded.contains(AccountTable.RESERVE);
        BigInteger reserve =
                weights.retained().add(isReserveExcluded ? BigInteger.ZERO : weights.weight(AccountTable.RESERVE));
        IntBinaryOperator byName = (a, b) -> names.compare(accounts.getInt(a), accounts.getInt(b));
        long[] parts = weights.fits128Bits() && reserve.bitLength() <= Apportionment128.WEIGHT_BITS
                ? divide128(amount, weights, isCounted, reserve, accounts, byName)
                : divideAnySize(amount, weights, isCounted, reserve, accounts, byName);
        int minerCount = reserve.signum() > 0 ? parts.length - 1 : parts.length;
        AccountAmounts miners =
                new AccountAmounts(Arrays.copyOf(accounts.toIntArray(), minerCount), Arrays.copyOf(parts, minerCount));
        return minerCount == parts.length ? miners : miners.plus(AccountTable.RESERVE, parts[minerCount]);
    }

    /** Returns one part for each account that it adds to {@code accounts}; the reserve is last, if it has a weight. */
    private static long[] divideAnySize(
            long amount,
            BlockWeights weights,
            IntPredicate isCounted,
            BigInteger reserve,
            IntArrayList accounts,
            IntBinaryOperator tieBreak) {
        List<BigInteger> counted = new ArrayList<>();
        weights.forEach((weight, account) -> {
            if (isCounted.test(account)) {
                accounts.addInt(account);
                counted.add(weight);
            }
        });
        if (reserve.signum() > 0) {
            accounts.addInt(AccountTable.RESERVE);
            counted.add(reserve);
        }
        return accounts.isEmpty()
                ? new long[0]
                : LargestRemainder.divide(amount, counted.toArray(new BigInteger[0]), tieBreak);
    }

    /** Like {@link #divideAnySize}, without the garbage that would cause a collection pause with many accounts. */
    private static long[] divide128(
            long amount,
            BlockWeights weights,
            IntPredicate isCounted,
            BigInteger reserve,
            IntArrayList accounts,
            IntBinaryOperator tieBreak) {
        Apportionment128 counted = new Apportionment128(weights.size() + 1);
        weights.forEach128((account, hi, lo) -> {
            if (isCounted.test(account)) {
                accounts.addInt(account);
                counted.add(hi, lo);
            }
        });
        if (reserve.signum() > 0) {
            accounts.addInt(AccountTable.RESERVE);
            counted.add(reserve.shiftRight(Long.SIZE).longValue(), reserve.longValue());
        }
        return accounts.isEmpty() ? new long[0] : counted.divide(amount, tieBreak);
    }

    /** Returns a copy in which {@code amount} is added to one account. The account is inserted if it is absent. */
    AccountAmounts plus(int account, long amount) {
        int index = Arrays.binarySearch(accounts, account);
        if (index >= 0) {
            long[] sums = amounts.clone();
            sums[index] = Math.addExact(sums[index], amount);
            return new AccountAmounts(accounts, sums);
        }
        int insertionPoint = -index - 1;
        int tailLength = accounts.length - insertionPoint;
        AccountAmounts result = new AccountAmounts(
                Arrays.copyOf(accounts, accounts.length + 1), Arrays.copyOf(amounts, amounts.length + 1));
        System.arraycopy(accounts, insertionPoint, result.accounts, insertionPoint + 1, tailLength);
        System.arraycopy(amounts, insertionPoint, result.amounts, insertionPoint + 1, tailLength);
        result.accounts[insertionPoint] = account;
        result.amounts[insertionPoint] = amount;
        return result;
    }

    /** Returns the sums of both maps. */
    public AccountAmounts plus(AccountAmounts other) {
        Builder sums = new Builder();
        int mine = 0;
        int theirs = 0;
        while (mine < accounts.length || theirs < other.accounts.length) {
            int account = Math.min(accountAt(mine), other.accountAt(theirs));
            long myAmount = accountAt(mine) == account ? amounts[mine++] : 0;
            long theirAmount = other.accountAt(theirs) == account ? other.amounts[theirs++] : 0;
            sums.add(account, Math.addExact(myAmount, theirAmount));
        }
        return sums.build();
    }

    private int accountAt(int index) {
        return index < accounts.length ? accounts[index] : Integer.MAX_VALUE;
    }

    /** Returns a copy in which {@code excess} is taken from the positive amounts, highest account number first. */
    AccountAmounts reducedBy(long excess) {
        long[] reduced = amounts.clone();
        long left = excess;
        for (int i = reduced.length - 1; i >= 0 && left > 0; i--) {
            long taken = Math.min(left, Math.max(0, reduced[i]));
            reduced[i] -= taken;
            left -= taken;
        }
        return new AccountAmounts(accounts, reduced);
    }

    /** Passes every entry to the receiver, in ascending account order. */
    public void forEach(Receiver receiver) {
        for (int i = 0; i < accounts.length; i++) {
            receiver.accept(accounts[i], amounts[i]);
        }
    }

    /** Returns the account numbers in ascending order. */
    public IntStream accounts() {
        return Arrays.stream(accounts);
    }

    public boolean isEmpty() {
        return accounts.length == 0;
    }

    boolean contains(int account) {
        return Arrays.binarySearch(accounts, account) >= 0;
    }

    /** Returns the account's amount, or 0 if the account is absent. */
    public long get(int account) {
        int index = Arrays.binarySearch(accounts, account);
        return index < 0 ? 0 : amounts[index];
    }

    long total() {
        return Arrays.stream(amounts).reduce(0, Math::addExact);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof AccountAmounts that
                && Arrays.equals(accounts, that.accounts)
                && Arrays.equals(amounts, that.amounts);
    }

    @Override
    public int hashCode() {
        return 31 * Arrays.hashCode(accounts) + Arrays.hashCode(amounts);
    }

    void write(StateWriter out) {
        out.putInt(accounts.length);
        forEach((account, amount) -> out.putInt(account).putLong(amount));
    }

    /**
     * Grows the arrays while reading, so that a corrupt count fails at the end of the input instead of exhausting the
     * heap.
     */
    static AccountAmounts read(StateReader in) {
        Builder entries = new Builder();
        for (int i = in.getInt(); i > 0; i--) {
            entries.add(in.getInt(), in.getLong());
        }
        return entries.build();
    }

    /** Collects entries, which must be added in ascending account order. */
    static final class Builder {
        private final IntArrayList accounts = new IntArrayList();
        private final LongStream.Builder amounts = LongStream.builder();

        void add(int account, long amount) {
            accounts.addInt(account);
            amounts.add(amount);
        }

        AccountAmounts build() {
            return new AccountAmounts(accounts.toIntArray(), amounts.build().toArray());
        }
    }
}
