package io.otedama.pool.testkit;

import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.payout.BlockWeights;
import io.otedama.payout.CreditedShare;
import io.otedama.payout.PayoutBook;
import io.otedama.payout.PayoutScheme;
import io.otedama.payout.SchemeContext;
import io.otedama.payout.SchemeParameters;

/** A third-party payout scheme that gives the whole block to its finder. */
public final class FirstAccountScheme implements PayoutScheme, PayoutBook {
    public static final String NAME = "finder-takes-all";

    /** Called by {@link java.util.ServiceLoader}. */
    public FirstAccountScheme() {}

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public PayoutBook open(SchemeParameters parameters, SchemeContext context) {
        parameters.finish();
        return this;
    }

    @Override
    public void onShare(CreditedShare share) {}

    @Override
    public BlockWeights weigh(int finder) {
        return BlockWeights.single(finder);
    }

    @Override
    public void write(StateWriter out) {}

    @Override
    public void read(StateReader in) {}
}
