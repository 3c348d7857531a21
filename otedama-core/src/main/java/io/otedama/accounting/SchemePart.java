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
 * @param isFading whether these are the {@linkplain ReplacedScheme#combineFading decaying scores of a replaced scheme} or the
 *     window of a replaced hybrid, which a round never is
 */
record SchemePart(long lastShare, boolean isRound, boolean isEmpty, boolean isFading, BlockWeights weights) {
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
                lastShare,
                isRound,
                isRemainderEmpty,
                isFading,
                isRemainderEmpty ? BlockWeights.single(finder) : remaining);
    }

    void write(StateWriter out) {
        out.putLong(lastShare).putBoolean(isRound).putBoolean(isRound ? isEmpty : isFading);
        weights.write(out);
    }

    static SchemePart read(StateReader in) {
        long lastShare = in.getLong();
        boolean isRound = in.getBoolean();
        boolean isEmptyOrFading = in.getBoolean();
        return new SchemePart(
                lastShare, isRound, isRound && isEmptyOrFading, !isRound && isEmptyOrFading, BlockWeights.read(in));
    }
}
