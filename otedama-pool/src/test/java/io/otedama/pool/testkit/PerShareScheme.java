package io.otedama.pool.testkit;

import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.payout.BlockWeights;
import io.otedama.payout.CreditedShare;
import io.otedama.payout.PayoutBook;
import io.otedama.payout.PayoutScheme;
import io.otedama.payout.SchemeContext;
import io.otedama.payout.SchemeParameters;

/** A plugin scheme that declares that it pays per share, but not how it weighs shares. */
public final class PerShareScheme implements PayoutScheme {
    public static final String NAME = "per-share";

    /** Called by {@link java.util.ServiceLoader}. */
    public PerShareScheme() {}

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public PayoutBook open(SchemeParameters parameters, SchemeContext context) {
        parameters.finish();
        return new PayoutBook() {
            @Override
            public boolean bearsRisk() {
                return true;
            }

            @Override
            public void onShare(CreditedShare share) {}

            @Override
            public BlockWeights weigh(int finder) {
                return BlockWeights.reserve();
            }

            @Override
            public void write(StateWriter out) {}

            @Override
            public void read(StateReader in) {}
        };
    }
}
