package io.otedama.payout;

import io.otedama.chain.Amount;
import java.math.BigInteger;

/** What the states of {@link PpsScheme} and {@link FppsScheme} have in common: blocks fill the reserve, which pays. */
abstract class PerShareBook implements PayoutBook {
    final ShareEarnings earnings;
    private final long deposit;

    PerShareBook(SchemeParameters parameters, SchemeContext context) {
        this.deposit = parameters.whole("reserve", 0, 0, Amount.MAX_UNITS);
        this.earnings = new ShareEarnings(context.feeBasisPoints());
    }

    /** Returns what one unit of work on a job costs, in the unit of {@link #affordableCost}. Thread-safe. */
    abstract long costOfWork(long subsidy, long fees);

    /** Returns the cost of the further shares that the reserve can pay for; negative if it is overdrawn. */
    abstract BigInteger affordableCost();

    @Override
    public final void end(ReserveAccount reserve) {
        earnings.settle(reserve);
    }

    @Override
    public final long unsettled() {
        return earnings.unsettled();
    }

    @Override
    public final BlockWeights weigh(int finder) {
        return BlockWeights.reserve();
    }

    @Override
    public final boolean bearsRisk() {
        return true;
    }

    @Override
    public final long deposit() {
        return deposit;
    }
}
