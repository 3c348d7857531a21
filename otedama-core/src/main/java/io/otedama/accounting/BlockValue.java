package io.otedama.accounting;

import io.otedama.payout.BlockWeights;
import io.otedama.payout.PayoutBook;

/** What a block is worth that no credited share describes, in base units. A hybrid scheme divides it by these amounts. */
record BlockValue(long subsidy, long fees) {
    /** Leaves the scheme to take the value of the latest share's job. */
    static final BlockValue OF_LATEST_SHARE = new BlockValue(0, 0);

    /** @param subsidy 0 if it is unknown */
    static BlockValue of(long reward, long subsidy) {
        return subsidy == 0 || reward == 0
                ? OF_LATEST_SHARE
                : new BlockValue(Math.min(subsidy, reward), Math.max(0, reward - subsidy));
    }

    BlockWeights weigh(PayoutBook book, int finder) {
        return equals(OF_LATEST_SHARE) ? book.weigh(finder) : book.weigh(finder, subsidy, fees);
    }
}
