package io.otedama.payout;

import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import java.math.BigInteger;

/**
 * The state of {@link FppsScheme}. Every job has its own price, so the reserve is measured in value: the product of
 * work and block reward at the current difficulty.
 */
final class FppsBook extends PerShareBook {
    /** The highest value of {@code maxFees}: a hundred subsidies. */
    private static final int MAX_FEES_LIMIT = 100 * PayoutTerms.ALL_BASIS_POINTS;

    /** The index in {@link #values} of the shares' value since the last {@link #onTerms}. */
    private static final int EARNED = 0;

    /** The index in {@link #values} of the value that the reserve could pay for at that time. */
    private static final int AFFORDABLE = 1;

    private final int maxFeesBasisPoints;
    private final ProductSums values = new ProductSums();

    FppsBook(SchemeParameters parameters, SchemeContext context) {
        super(parameters, context);
        this.maxFeesBasisPoints =
                parameters.basisPoints(FppsScheme.MAX_FEES, PayoutTerms.ALL_BASIS_POINTS, MAX_FEES_LIMIT);
    }

    @Override
    public void onShare(CreditedShare share) {
        long fees = paidFees(share.subsidy(), share.fees());
        earnings.add(share, fees);
        if (earnings.isLate(share)) {
            values.set(EARNED, values.get(EARNED).add(earnings.atCurrentDifficulty(share, fees)));
        } else {
            values.add(EARNED, share.workHi(), share.workLo(), Math.addExact(share.subsidy(), fees));
        }
    }

    @Override
    public boolean paysFees() {
        return true;
    }

    @Override
    public long paidFees(long subsidy, long fees) {
        long whole = subsidy / PayoutTerms.ALL_BASIS_POINTS;
        long rest = subsidy % PayoutTerms.ALL_BASIS_POINTS;
        if (whole >= Long.MAX_VALUE / Math.max(1, maxFeesBasisPoints)) {
            return fees; // The limit exceeds every amount.
        }
        return Math.min(fees, whole * maxFeesBasisPoints + rest * maxFeesBasisPoints / PayoutTerms.ALL_BASIS_POINTS);
    }

    @Override
    public void onTerms(JobTerms terms, ReserveAccount reserve) {
        earnings.onTerms(terms, reserve);
        values.clear();
        values.set(AFFORDABLE, earnings.affordableWork(reserve.balance(), 1));
    }

    @Override
    public boolean isReserveSpent() {
        return earnings.hasTerms() && !values.isLess(EARNED, AFFORDABLE);
    }

    @Override
    long costOfWork(long subsidy, long fees) {
        return Math.addExact(subsidy, paidFees(subsidy, fees));
    }

    @Override
    BigInteger affordableCost() {
        return values.get(AFFORDABLE).subtract(values.get(EARNED));
    }

    @Override
    public void write(StateWriter out) {
        earnings.writeTerms(out);
        earnings.writeAccounts(out);
        earnings.writeFees(out);
        values.write(out);
    }

    @Override
    public void read(StateReader in) {
        earnings.readTerms(in);
        earnings.readAccounts(in);
        earnings.readFees(in);
        values.read(in);
    }
}
