package io.otedama.payout;

import io.otedama.chain.Work;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.ledger.WorkSums;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.BitSet;
import java.util.function.LongUnaryOperator;

/**
 * What each account has earned under a per-share scheme since the difficulty or the subsidy last changed, and how much
 * of that has been credited. A price has two parts: the <i>base price</i> of a job without transaction fees, and the
 * <i>premium</i> that its fees add. Not thread-safe.
 */
final class ShareEarnings {
    private static final int FRACTION_BITS = 64;
    private static final BigInteger BASIS_POINTS = BigInteger.valueOf(PayoutTerms.ALL_BASIS_POINTS);

    private final BigInteger minersBasisPoints;
    private final LongUnaryOperator basePrices;

    private final WorkSums work = new WorkSums();

    /** The sum of each share's work times its premium. */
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

    // The base price that was computed last, and its subsidy. Not part of the state.
    private long cachedSubsidy = -1;
    private long cachedBasePrice;

    // Every account needs the work of a block at every tip, and it takes a 256-bit division. Not part of the state.
    private int cachedBits;
    private BigInteger cachedNetworkWork = BigInteger.ZERO;

    /** @param basePrices maps a subsidy to its base price */
    ShareEarnings(int feeBasisPoints, LongUnaryOperator basePrices) {
        this.minersBasisPoints = BASIS_POINTS.subtract(BigInteger.valueOf(feeBasisPoints));
        this.basePrices = basePrices;
    }

    long basePrice(long jobSubsidy) {
        if (jobSubsidy != cachedSubsidy) {
            cachedBasePrice = basePrices.applyAsLong(jobSubsidy);
            cachedSubsidy = jobSubsidy;
        }
        return cachedBasePrice;
    }

    /** @param premium in base units; negative if the job's transaction fees lower the price */
    void add(CreditedShare share, long premium) {
        uncredited.set(share.account());
        if (isLate(share) || premium < 0) {
            addSingly(share, premium);
            return;
        }
        work.add(share.account(), share.workHi(), share.workLo());
        if (premium > 0) {
            feeWork.add(share.account(), share.workHi(), share.workLo(), premium);
        }
    }

    /** Returns whether the share's job has a different difficulty or subsidy than the newest. */
    boolean isLate(CreditedShare share) {
        return hasTerms && (share.bits() != bits || share.subsidy() != subsidy);
    }

    /** Prices a share that the sums cannot hold. Such shares are rare, so this may allocate. */
    private void addSingly(CreditedShare share, long premium) {
        int account = share.account();
        work.add(account, 0, 0);
        grow();
        BigInteger lateValue = value(account, rewardedWork(share, premium), share.bits());
        settled[account] = Math.subtractExact(
                settled[account], lateValue.shiftRight(FRACTION_BITS).longValueExact());
        fraction[account] = lateValue.longValue();
    }

    private BigInteger rewardedWork(CreditedShare share, long premium) {
        return new Work(share.workHi(), share.workLo())
                .toBigInteger()
                .multiply(BigInteger.valueOf(Math.addExact(basePrice(share.subsidy()), premium)));
    }

    /** Returns the product of work and price that is worth as much as a late share at the current difficulty. */
    BigInteger atCurrentDifficulty(CreditedShare share, long premium) {
        return rewardedWork(share, premium).multiply(networkWork(bits)).divide(networkWork(share.bits()));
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

    /** Credits what has been earned, and keeps only the fractions, so that the state can continue at another fee. */
    void end(ReserveAccount reserve) {
        settle(reserve);
        carryFractions();
    }

    /** Credits the whole base units that have been earned. */
    private void settle(ReserveAccount reserve) {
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
                account,
                work.get(account)
                        .multiply(BigInteger.valueOf(basePrice(subsidy)))
                        .add(feeWork.get(account)),
                bits);
    }

    /**
     * Returns the value of some work plus the account's carried-over fraction, in 2^-64 base units.
     *
     * @param rewardedWork the product of the work and its price
     */
    private BigInteger value(int account, BigInteger rewardedWork, int jobBits) {
        return rewardedWork
                .multiply(minersBasisPoints)
                .shiftLeft(FRACTION_BITS)
                .divide(networkWork(jobBits).multiply(BASIS_POINTS))
                .add(new Work(0, fraction[account]).toBigInteger());
    }

    private BigInteger networkWork(int jobBits) {
        if (jobBits != cachedBits || cachedNetworkWork.signum() == 0) {
            cachedNetworkWork = ScoreTable.networkWork(jobBits).toBigInteger();
            cachedBits = jobBits;
        }
        return cachedNetworkWork;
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
     * @param reward the price of one block's worth of work, in base units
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
