package io.otedama.payout;

import io.otedama.chain.Work;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.ledger.WorkSums;
import java.math.BigInteger;
import java.util.Arrays;

/** The state of {@link PpsScheme}: each account's work since the last difficulty change, and what it has been credited. */
final class PpsBook implements PayoutBook {
    private static final int FRACTION_BITS = 64;
    private static final BigInteger BASIS_POINTS = BigInteger.valueOf(PayoutTerms.ALL_BASIS_POINTS);

    private final long deposit;
    private final BigInteger minersBasisPoints;

    /** The work since the difficulty or subsidy last changed. */
    private final WorkSums work = new WorkSums();

    /** The base units already credited for {@link #work}, minus what late shares have earned in addition. */
    private long[] settled = new long[64];

    /** The fraction of a base unit that each account carries over, in units of 2^-64. */
    private long[] fraction = new long[64];

    private int bits;
    private long subsidy;

    /** The amount of {@link #work} that the reserve can pay for. */
    private Work affordable = Work.ZERO;

    private boolean hasTerms;

    PpsBook(long deposit, int feeBasisPoints) {
        this.deposit = deposit;
        this.minersBasisPoints = BASIS_POINTS.subtract(BigInteger.valueOf(feeBasisPoints));
    }

    @Override
    public void onShare(CreditedShare share) {
        if (hasTerms && (share.bits() != bits || share.subsidy() != subsidy)) {
            addLate(share);
        } else {
            work.add(share.account(), share.workHi(), share.workLo());
        }
    }

    /**
     * Adds a share whose job has a different difficulty or subsidy than the newest. This is rare, so it may allocate.
     */
    private void addLate(CreditedShare share) {
        int account = share.account();
        work.add(account, 0, 0);
        grow();
        BigInteger shareWork = new Work(share.workHi(), share.workLo()).toBigInteger();
        BigInteger lateValue = value(account, shareWork, share.bits(), share.subsidy());
        settled[account] = Math.subtractExact(
                settled[account], lateValue.shiftRight(FRACTION_BITS).longValueExact());
        fraction[account] = lateValue.longValue();
    }

    @Override
    public void onTerms(JobTerms terms, ReserveAccount reserve) {
        settle(reserve);
        if (terms.bits() != bits || terms.subsidy() != subsidy) {
            carryFractions();
            bits = terms.bits();
            subsidy = terms.subsidy();
        }
        hasTerms = true;
        affordable = affordableWork(reserve.balance());
    }

    @Override
    public void end(ReserveAccount reserve) {
        settle(reserve);
    }

    private void settle(ReserveAccount reserve) {
        if (!hasTerms) {
            return;
        }
        grow();
        for (int account = 0; account < work.limit(); account++) {
            long due = due(account);
            if (due > 0) {
                settled[account] += due;
                reserve.credit(account, due);
            }
        }
    }

    private long due(int account) {
        return Math.subtractExact(earned(account).shiftRight(FRACTION_BITS).longValueExact(), settled[account]);
    }

    @Override
    public long unsettled() {
        grow();
        long total = 0;
        for (int account = 0; hasTerms && account < work.limit(); account++) {
            total = Math.addExact(total, Math.max(0, due(account)));
        }
        return total;
    }

    private BigInteger earned(int account) {
        return value(account, work.get(account), bits, subsidy);
    }

    /** Returns the value of some work plus the account's carried-over fraction, in 2^-64 base units. */
    private BigInteger value(int account, BigInteger shareWork, int jobBits, long jobSubsidy) {
        return shareWork
                .multiply(BigInteger.valueOf(jobSubsidy))
                .multiply(minersBasisPoints)
                .shiftLeft(FRACTION_BITS)
                .divide(ScoreTable.networkWork(jobBits).toBigInteger().multiply(BASIS_POINTS))
                .add(new Work(0, fraction[account]).toBigInteger());
    }

    private void carryFractions() {
        if (hasTerms) {
            for (int account = 0; account < work.limit(); account++) {
                fraction[account] = earned(account).longValue();
                settled[account] = 0;
            }
            work.clear();
        }
    }

    private Work affordableWork(long balance) {
        if (balance <= 0) {
            return new Work(work.totalHi(), work.totalLo());
        }
        BigInteger price =
                BigInteger.valueOf(subsidy).multiply(minersBasisPoints).max(BigInteger.ONE);
        BigInteger extraWork = ScoreTable.networkWork(bits)
                .toBigInteger()
                .multiply(BASIS_POINTS)
                .multiply(BigInteger.valueOf(balance))
                .divide(price);
        BigInteger total = work.total().add(extraWork);
        return total.bitLength() > 128 ? new Work(-1L, -1L) : Work.of(total);
    }

    private void grow() {
        int limit = work.limit();
        if (limit > settled.length) {
            settled = Arrays.copyOf(settled, Math.max(limit, settled.length * 2));
            fraction = Arrays.copyOf(fraction, settled.length);
        }
    }

    @Override
    public BlockWeights weigh(int finder) {
        return BlockWeights.reserve();
    }

    @Override
    public boolean bearsRisk() {
        return true;
    }

    @Override
    public boolean isReserveSpent() {
        return hasTerms && !WorkSums.less(work.totalHi(), work.totalLo(), affordable.hi(), affordable.lo());
    }

    @Override
    public long deposit() {
        return deposit;
    }

    @Override
    public void write(StateWriter out) {
        grow();
        out.putInt(bits).putLong(subsidy).putBoolean(hasTerms).putWork(affordable);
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

    @Override
    public void read(StateReader in) {
        bits = in.getInt();
        subsidy = in.getLong();
        hasTerms = in.getBoolean();
        affordable = in.getWork();
        work.read(in);
        int accounts = in.getInt();
        settled = new long[Math.max(64, Math.max(accounts, work.limit()))];
        fraction = new long[settled.length];
        for (int account = 0; account < accounts; account++) {
            settled[account] = in.getLong();
            fraction[account] = in.getLong();
        }
    }
}
