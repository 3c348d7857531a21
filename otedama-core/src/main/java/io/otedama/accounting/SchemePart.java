package io.otedama.accounting;

import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.payout.BlockWeights;
import java.math.BigInteger;
import java.util.Map;

/**
 * The weights (each account's proportion of the reward) that one payout scheme computed for a block when it was found.
 *
 * @param lastShare for a replaced scheme, the last journal sequence before it was replaced; {@link #CURRENT} if it was
 *     still the current scheme when the block was found
 * @param isRound whether the block ended a round, whose shares count towards the next block if this one is orphaned
 * @param isEmpty whether that round had no shares, in which case the block's finder has all the weight
 */
record SchemePart(long lastShare, boolean isRound, boolean isEmpty, BlockWeights weights) {
    static final long CURRENT = Long.MAX_VALUE;

    /**
     * Returns this round minus its first part.
     *
     * @param finder the account that receives all the weight if nothing remains
     */
    SchemePart minus(BlockWeights firstPart, int finder) {
        Map<Integer, BigInteger> rest = weights.byAccount();
        rest.replaceAll(
                (account, weight) -> weight.subtract(firstPart.weight(account)).max(BigInteger.ZERO));
        BlockWeights remaining = BlockWeights.of(
                rest, weights.retained().subtract(firstPart.retained()).max(BigInteger.ZERO));
        boolean isRemainderEmpty = remaining.total().signum() == 0;
        return new SchemePart(
                lastShare, isRound, isRemainderEmpty, isRemainderEmpty ? BlockWeights.single(finder) : remaining);
    }

    void write(StateWriter out) {
        out.putLong(lastShare).putBoolean(isRound).putBoolean(isEmpty);
        weights.write(out);
    }

    static SchemePart read(StateReader in) {
        return new SchemePart(in.getLong(), in.getBoolean(), in.getBoolean(), BlockWeights.read(in));
    }
}
