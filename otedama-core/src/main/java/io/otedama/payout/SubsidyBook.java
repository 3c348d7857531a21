package io.otedama.payout;

import io.otedama.chain.Work;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.ledger.WorkSums;
import java.math.BigInteger;
import java.util.function.LongUnaryOperator;

/** {@link PerShareBook#bySubsidy}. All current shares have one price, so the reserve is measured in work. */
final class SubsidyBook extends PerShareBook {
    /** The total of {@link ShareEarnings#work()} that the reserve can pay for. */
    private Work affordable = Work.ZERO;

    SubsidyBook(SchemeContext context, long deposit, LongUnaryOperator price) {
        super(context, deposit, (subsidy, fees) -> price.applyAsLong(subsidy));
    }

    @Override
    public void onShare(CreditedShare share) {
        earnings.add(share, 0);
    }

    @Override
    public void onTerms(JobTerms terms, ReserveAccount reserve) {
        earnings.onTerms(terms, reserve);
        BigInteger total =
                earnings.work().total().add(earnings.affordableWork(reserve.balance(), price(terms.subsidy(), 0)));
        affordable = total.bitLength() > 128 ? new Work(-1L, -1L) : Work.of(total);
    }

    @Override
    public boolean isReserveSpent() {
        WorkSums work = earnings.work();
        return earnings.hasTerms() && !WorkSums.less(work.totalHi(), work.totalLo(), affordable.hi(), affordable.lo());
    }

    @Override
    long costOfWork(long subsidy, long fees) {
        return 1;
    }

    @Override
    BigInteger affordableCost() {
        return affordable.toBigInteger().subtract(earnings.work().total());
    }

    @Override
    public void write(StateWriter out) {
        earnings.writeTerms(out);
        out.putWork(affordable);
        earnings.writeAccounts(out);
    }

    @Override
    public void read(StateReader in) {
        earnings.readTerms(in);
        affordable = in.getWork();
        earnings.readAccounts(in);
    }
}
