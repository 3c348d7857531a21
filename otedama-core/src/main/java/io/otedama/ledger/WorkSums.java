package io.otedama.ledger;

import io.otedama.chain.Work;
import io.otedama.internal.LongRows;
import java.math.BigInteger;

/**
 * Unsigned 128-bit sums by account number, and their total. Adding and subtracting allocates nothing once the account is
 * known. Not thread-safe.
 */
public final class WorkSums {
    private static final int HI = 0;
    private static final int LO = 1;

    private final LongRows sums = new LongRows(2);
    private int limit;
    private long totalHi;
    private long totalLo;

    /** Creates sums that are zero for every account. */
    public WorkSums() {}

    /**
     * Adds to an account's sum.
     *
     * @throws ArithmeticException if a sum overflows 128 bits
     */
    public void add(int account, long addHi, long addLo) {
        long[] page = sums.page(account);
        int at = sums.offset(account);
        limit = Math.max(limit, account + 1);
        long sum = page[at + LO] + addLo;
        page[at + HI] = Work.addHigh(page[at + HI], addHi, Long.compareUnsigned(sum, addLo) < 0 ? 1 : 0);
        page[at + LO] = sum;
        long total = totalLo + addLo;
        totalHi = Work.addHigh(totalHi, addHi, Long.compareUnsigned(total, addLo) < 0 ? 1 : 0);
        totalLo = total;
    }

    /**
     * Subtracts from an account's sum.
     *
     * @throws ArithmeticException if the result would be negative
     */
    public void subtract(int account, long subHi, long subLo) {
        if (account >= limit || less(hi(account), lo(account), subHi, subLo)) {
            throw new ArithmeticException("account " + account + " has less work than is being subtracted");
        }
        long[] page = sums.page(account);
        int at = sums.offset(account);
        page[at + HI] -= subHi + (Long.compareUnsigned(page[at + LO], subLo) < 0 ? 1 : 0);
        page[at + LO] -= subLo;
        totalHi -= subHi + (Long.compareUnsigned(totalLo, subLo) < 0 ? 1 : 0);
        totalLo -= subLo;
    }

    /** Whether {@code a} is less than {@code b}, as unsigned 128-bit numbers. */
    public static boolean less(long aHi, long aLo, long bHi, long bLo) {
        return aHi == bHi ? Long.compareUnsigned(aLo, bLo) < 0 : Long.compareUnsigned(aHi, bHi) < 0;
    }

    /** Returns the upper 64 bits of {@link #total}, without allocating. */
    public long totalHi() {
        return totalHi;
    }

    /** Returns the lower 64 bits of {@link #total}, unsigned, without allocating. */
    public long totalLo() {
        return totalLo;
    }

    /** Returns the sum over all accounts. It allocates, so do not call it for each share. */
    public BigInteger total() {
        return totalWork().toBigInteger();
    }

    Work totalWork() {
        return new Work(totalHi, totalLo);
    }

    /** Returns whether the total is zero. */
    public boolean isEmpty() {
        return totalHi == 0 && totalLo == 0;
    }

    /** Returns one account's sum. It allocates, so do not call it for each share. */
    public BigInteger get(int account) {
        return work(account).toBigInteger();
    }

    /** The upper 64 bits of an account's sum. */
    public long hi(int account) {
        return sums.get(account, HI);
    }

    /** The lower 64 bits of an account's sum. */
    public long lo(int account) {
        return sums.get(account, LO);
    }

    Work work(int account) {
        return account < limit ? new Work(hi(account), lo(account)) : Work.ZERO;
    }

    /** Returns the highest account number that has been added to, plus one. */
    public int limit() {
        return limit;
    }

    /** Resets all sums to zero. */
    public void clear() {
        sums.clear();
        totalHi = 0;
        totalLo = 0;
        limit = 0;
    }

    /** Saves all sums for {@link #read}. */
    public void write(StateWriter out) {
        out.putInt(limit);
        for (int i = 0; i < limit; i++) {
            out.putLong(hi(i)).putLong(lo(i));
        }
    }

    /** Replaces all sums with those that {@link #write} saved. */
    public void read(StateReader in) {
        clear();
        int count = in.getInt();
        for (int i = 0; i < count; i++) {
            add(i, in.getLong(), in.getLong());
        }
        limit = count;
    }
}
