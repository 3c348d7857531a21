package io.otedama.examples.custom;

import io.otedama.payout.PayoutBook;
import io.otedama.payout.PayoutScheme;
import io.otedama.payout.PerShareBook;
import io.otedama.payout.PplnsScheme;
import io.otedama.payout.SchemeContext;
import io.otedama.payout.SchemeParameters;

/**
 * PPS+: the reserve pays every share its part of the block subsidy, and the transaction fees of each block that the pool
 * finds are divided by PPLNS. The operator bears the variance of the subsidy, and the miners that of the fees.
 *
 * <p>The parameter {@code reserve} is the operator's deposit in base units. {@code window} and {@code underfull} are
 * those of {@link PplnsScheme}.
 */
public final class PpsPlusScheme implements PayoutScheme {
    /** Called by {@link java.util.ServiceLoader}. */
    public PpsPlusScheme() {}

    @Override
    public String name() {
        return "pps-plus";
    }

    @Override
    public PayoutBook open(SchemeParameters parameters, SchemeContext context) {
        long deposit = parameters.deposit();
        // PPLNS reads its own parameters and then calls finish(), so ours must be read first.
        PayoutBook pplns = new PplnsScheme().open(parameters, context);
        return PerShareBook.bySubsidy(context, deposit, subsidy -> subsidy).withWindow(pplns);
    }
}
