package io.otedama.payout;

import io.otedama.chain.Work;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.ledger.WorkSums;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.BitSet;

/**
 * What each account has earned under a per-share scheme since the difficulty or the subsidy last changed, and how much
 * of that has been credited. Not thread-safe.
 */
final class ShareEarnings {
    private static final int FRACTION_BITS = 64;
    private static final BigInteger BASIS_POINTS = BigInteger.valueOf(PayoutTerms.ALL_BASIS_POINTS);

    private final BigInteger minersBasisPoints;

    private final WorkSums work = new WorkSums();

    /** The sum of each share's work times the transaction fees that it is paid for. */
    private final ProductSums feeWork = new ProductSums();

    /** The accounts that may have earned something since they were last credited. Not part of the state. */
    private final BitSet uncredited = new BitSet();

    /** The base units already credited for {@link #work}, minus what late shares have earned in addition. */
    private long[] settled = new long[64];

    /** The fraction of a base unit that each account carries over, in units of 2^-64. */
    private long[] fraction = new long[64];

    private int bits;
    private long subsidy;
    private boolean hasTerms;

    ShareEarnings(int feeBasisPoints) {
        this.minersBasisPoints = BASIS_POINTS.subtract(BigInteger.valueOf(feeBasisPoints));
    }

    /** @param fees the transaction fees that the share's price includes, in base units */
    void add(CreditedShare share, long fees) {
        uncredited.set(share.account());
        if (isLate(share)) {
            addLate(share, fees);
            return;
        }
        work.add(share.account(), share.workHi(), share.workLo());
        if (fees > 0) {
            feeWork.add(share.account(), share.workHi(), share.workLo(), fees);
        }
    }

    /** Returns whether the share's job has a different difficulty or subsidy than the newest. */
    boolean isLate(CreditedShare share) {
        return hasTerms && (share.bits() != bits || share.subsidy() != subsidy);
    }

    /** Late shares are rare, so this may allocate. */
    private void addLate(CreditedShare share, long fees) {
        int account = share.account();
        work.add(account, 0, 0);
        grow();
        BigInteger lateValue = value(account, rewardedWork(share, fees), share.bits());
        settled[account] = Math.subtractExact(
                settled[account], lateValue.shiftRight(FRACTION_BITS).longValueExact());
        fraction[account] = lateValue.longValue();
    }

    private static BigInteger rewardedWork(CreditedShare share, long fees) {
        return new Work(share.workHi(), share.workLo())
                .toBigInteger()
                .multiply(BigInteger.valueOf(Math.addExact(share.subsidy(), fees)));
    }

    /** Returns the product of work and block reward that is worth as much as a late share at the current difficulty. */
    BigInteger atCurrentDifficulty(CreditedShare share, long fees) {
        return rewardedWork(share, fees).multiply(networkWork(bits)).divide(networkWork(share.bits()));
    }

    /** Credits what has been earned, and prices later shares by these terms. */
    void onTerms(JobTerms terms, ReserveAccount reserve) {
        settle(reserve);
        if (terms.bits() != bits || terms.subsidy() != subsidy) {
            carryFractions();
            bits = terms.bits();
            subsidy = terms.subsidy();
        }
        hasTerms = true;
    }

    /** Credits the whole base units that have been earned. */
    void settle(ReserveAccount reserve) {
        if (!hasTerms) {
            return;
        }
        grow();
        for (int account = uncredited.nextSetBit(0); account >= 0; account = uncredited.nextSetBit(account + 1)) {
            long due = due(account);
            if (due > 0) {
                settled[account] += due;
                reserve.credit(account, due);
            }
        }
        uncredited.clear();
    }

    /** Returns the base units that {@link #settle} would credit. */
    long unsettled() {
        grow();
        return hasTerms
                ? uncredited.stream()
                        .mapToLong(account -> Math.max(0, due(account)))
                        .reduce(0, Math::addExact)
                : 0;
    }

    private long due(int account) {
        return Math.subtractExact(earned(account).shiftRight(FRACTION_BITS).longValueExact(), settled[account]);
    }

    private BigInteger earned(int account) {
        return value(
                account, work.get(account).multiply(BigInteger.valueOf(subsidy)).add(feeWork.get(account)), bits);
    }

    /**
     * Returns the value of some work plus the account's carried-over fraction, in 2^-64 base units.
     *
     * @param rewardedWork the product of the work and its block reward
     */
    private BigInteger value(int account, BigInteger rewardedWork, int jobBits) {
        return rewardedWork
                .multiply(minersBasisPoints)
                .shiftLeft(FRACTION_BITS)
                .divide(networkWork(jobBits).multiply(BASIS_POINTS))
                .add(new Work(0, fraction[account]).toBigInteger());
    }

    private static BigInteger networkWork(int jobBits) {
        return ScoreTable.networkWork(jobBits).toBigInteger();
    }

    private void carryFractions() {
        if (hasTerms) {
            for (int account = 0; account < work.limit(); account++) {
                if (work.hi(account) != 0 || work.lo(account) != 0) {
                    fraction[account] = earned(account).longValue();
                }
                settled[account] = 0;
            }
            work.clear();
            feeWork.clear();
        }
    }

    /**
     * Returns how much more work a balance can pay for at the current difficulty, or 0 if it is not positive.
     *
     * @param reward the block reward by which the work is priced, in base units
     */
    BigInteger affordableWork(long balance, long reward) {
        BigInteger price =
                BigInteger.valueOf(reward).multiply(minersBasisPoints).max(BigInteger.ONE);
        return networkWork(bits)
                .multiply(BASIS_POINTS)
                .multiply(BigInteger.valueOf(Math.max(0, balance)))
                .divide(price);
    }

    /** Returns the work since the difficulty or the subsidy last changed, without late shares. */
    WorkSums work() {
        return work;
    }

    /** Returns false until the first call of {@link #onTerms}. */
    boolean hasTerms() {
        return hasTerms;
    }

    private void grow() {
        int limit = work.limit();
        if (limit > settled.length) {
            settled = Arrays.copyOf(settled, Math.max(limit, settled.length * 2));
            fraction = Arrays.copyOf(fraction, settled.length);
        }
    }

    void writeTerms(StateWriter out) {
        out.putInt(bits).putLong(subsidy).putBoolean(hasTerms);
    }

    void readTerms(StateReader in) {
        bits = in.getInt();
        subsidy = in.getLong();
        hasTerms = in.getBoolean();
    }

    void writeAccounts(StateWriter out) {
        grow();
        work.write(out);
        int accounts = usedAccounts();
        out.putInt(accounts);
        for (int account = 0; account < accounts; account++) {
            out.putLong(settled[account]).putLong(fraction[account]);
        }
    }

    /**
     * Returns the highest account number with a non-zero entry, plus one. The arrays' capacity is arbitrary and must
     * not be serialised.
     */
    private int usedAccounts() {
        int accounts = settled.length;
        while (accounts > 0 && settled[accounts - 1] == 0 && fraction[accounts - 1] == 0) {
            accounts--;
        }
        return accounts;
    }

    void readAccounts(StateReader in) {
        work.read(in);
        uncredited.set(0, work.limit());
        int accounts = in.getInt();
        settled = new long[Math.max(64, Math.max(accounts, work.limit()))];
        fraction = new long[settled.length];
        for (int account = 0; account < accounts; account++) {
            settled[account] = in.getLong();
            fraction[account] = in.getLong();
        }
    }

    void writeFees(StateWriter out) {
        feeWork.write(out);
    }

    void readFees(StateReader in) {
        feeWork.read(in);
    }
}
