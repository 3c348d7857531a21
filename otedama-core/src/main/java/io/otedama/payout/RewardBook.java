package io.otedama.payout;

import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import java.math.BigInteger;
import java.util.function.LongBinaryOperator;

/**
 * {@link PerShareBook#byReward}. Every job has its own price, so the reserve is measured in value: the product of work
 * and price at the current difficulty.
 */
final class RewardBook extends PerShareBook {
    /** The index in {@link #values} of the shares' value since the last {@link #onTerms}. */
    private static final int EARNED = 0;

    /** The index in {@link #values} of the value that the reserve could pay for at that time. */
    private static final int AFFORDABLE = 1;

    private final ProductSums values = new ProductSums();

    RewardBook(SchemeContext context, long deposit, LongBinaryOperator price) {
        super(context, deposit, price);
    }

    @Override
    public void onShare(CreditedShare share) {
        long price = price(share.subsidy(), share.fees());
        long premium = price - earnings.basePrice(share.subsidy());
        earnings.add(share, premium);
        if (earnings.isLate(share)) {
            values.set(EARNED, values.get(EARNED).add(earnings.atCurrentDifficulty(share, premium)));
        } else {
            values.add(EARNED, share.workHi(), share.workLo(), price);
        }
    }

    @Override
    public boolean paysFees() {
        return true;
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
        return price(subsidy, fees);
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
