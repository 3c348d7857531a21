package io.otedama.spring;

import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.payout.BlockWeights;
import io.otedama.payout.CreditedShare;
import io.otedama.payout.PayoutBook;
import io.otedama.payout.PayoutScheme;
import io.otedama.payout.SchemeContext;
import io.otedama.payout.SchemeParameters;

/**
 * A scheme that stops its pool by throwing at the first share. With {@code at=open}, it fails on opening as if a
 * library were missing.
 */
public final class BreakingScheme implements PayoutScheme {
    @Override
    public String name() {
        return "breaks";
    }

    @Override
    public PayoutBook open(SchemeParameters parameters, SchemeContext context) {
        if (parameters.choice("at", "share", "open").equals("open")) {
            throw new NoClassDefFoundError("com/example/Library");
        }
        parameters.finish();
        return new PayoutBook() {
            @Override
            public void onShare(CreditedShare share) {
                throw new IllegalStateException("on purpose");
            }

            @Override
            public BlockWeights weigh(int finder) {
                return BlockWeights.single(finder);
            }

            @Override
            public void write(StateWriter out) {}

            @Override
            public void read(StateReader in) {}
        };
    }
}
