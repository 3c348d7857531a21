package io.otedama.payout;

import io.otedama.chain.Amount;
import java.math.BigInteger;
import java.util.function.LongBinaryOperator;
import java.util.function.LongUnaryOperator;

/**
 * A complete {@link PayoutBook} that pays for every share from the reserve, which the pool's blocks refill. The scheme
 * supplies only a <i>price</i>: what one block's worth of work earns before the pool's fee, in base units. A share then
 * earns {@code price · work / network work · (1 - fee)}, by the subsidy, transaction fees and difficulty of its own job.
 *
 * <pre>{@code
 * public PayoutBook open(SchemeParameters parameters, SchemeContext context) {
 *     long deposit = parameters.deposit();
 *     parameters.finish();
 *     return PerShareBook.byReward(context, deposit, (subsidy, fees) -> subsidy + fees / 2);
 * }
 * }</pre>
 *
 * <p>Work is summed exactly, and credited when the chain's tip changes. Each account carries its fraction of a base unit
 * over, with a precision of 2<sup>-64</sup> across difficulty changes. The engine applies accounts' own fees, and counts
 * each share against the reserve as it is admitted. A share allocates nothing, unless it arrives after the difficulty or
 * the subsidy has changed.
 *
 * <p>The price function is called for every share, and on several threads. It must depend only on its arguments and the
 * scheme's parameters, must not allocate, and must not return a negative amount. The book itself is not thread-safe.
 */
public abstract sealed class PerShareBook implements PayoutBook permits SubsidyBook, RewardBook {
    final ShareEarnings earnings;
    private final long deposit;
    private final LongBinaryOperator price;

    PerShareBook(SchemeContext context, long deposit, LongBinaryOperator price) {
        if (deposit < 0 || deposit > Amount.MAX_UNITS) {
            throw new IllegalArgumentException("the deposit must be 0 to " + Amount.MAX_UNITS + ", but is " + deposit);
        }
        this.deposit = deposit;
        this.price = price;
        this.earnings = new ShareEarnings(context.feeBasisPoints(), subsidy -> price(price, subsidy, 0));
    }

    /**
     * Returns a book whose price ignores transaction fees. {@code pps} is {@code subsidy -> subsidy}.
     *
     * @param deposit the operator's deposit in the reserve, usually {@link SchemeParameters#deposit()}
     * @param price maps a job's subsidy to the price of one block's worth of work, in base units
     */
    public static PerShareBook bySubsidy(SchemeContext context, long deposit, LongUnaryOperator price) {
        return new SubsidyBook(context, deposit, price);
    }

    /**
     * Returns a book whose price may include transaction fees, as that of {@code fpps} does. The pool then rejects jobs
     * that miners declare. Limit the fees in the price, or one mistaken fee can empty the reserve.
     *
     * @param deposit the operator's deposit in the reserve, usually {@link SchemeParameters#deposit()}
     * @param price maps a job's subsidy and transaction fees to the price of one block's worth of work, in base units
     */
    public static PerShareBook byReward(SchemeContext context, long deposit, LongBinaryOperator price) {
        return new RewardBook(context, deposit, price);
    }

    /**
     * Returns a {@linkplain PayoutBook#isHybrid() hybrid} of this book and a window, such as PPS+. The reserve receives
     * the price out of each block, and the window divides whatever the block brings beyond that. Use only the returned
     * book from then on. The pool rejects jobs that miners declare.
     *
     * <p>The window's part of a block bears the fee, and matures or is orphaned with the block.
     *
     * @param window a new book, such as a {@link SlidingWindow} or that of {@link PplnsScheme}
     * @throws IllegalArgumentException if that book is round-based or bears the risk
     */
    public final PayoutBook withWindow(PayoutBook window) {
        return new HybridBook(this, window);
    }

    /** Returns the price of one block's worth of work on a job, in base units. Thread-safe. */
    final long price(long subsidy, long fees) {
        return price(price, subsidy, fees);
    }

    private static long price(LongBinaryOperator function, long subsidy, long fees) {
        long amount = function.applyAsLong(subsidy, fees);
        if (amount < 0) {
            throw new IllegalStateException("the payout scheme's price is " + amount + " for a subsidy of " + subsidy
                    + " and transaction fees of " + fees + ", but must not be negative");
        }
        return amount;
    }

    /** Returns what one unit of work on a job costs, in the unit of {@link #affordableCost}. Thread-safe. */
    abstract long costOfWork(long subsidy, long fees);

    /** Returns the cost of the further shares that the reserve can pay for; negative if it is overdrawn. */
    abstract BigInteger affordableCost();

    @Override
    public final PerShareBook perShare() {
        return this;
    }

    @Override
    public final long paidFees(long subsidy, long fees) {
        return price(subsidy, fees) - subsidy;
    }

    @Override
    public final void end(ReserveAccount reserve) {
        earnings.end(reserve);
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
