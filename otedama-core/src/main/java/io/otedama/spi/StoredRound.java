package io.otedama.spi;

import io.otedama.chain.Hash256;
import io.otedama.chain.Work;
import java.math.BigInteger;
import org.jspecify.annotations.Nullable;

/**
 * A mining round: the shares between two of the pool's blocks in the best chain. An orphaned block does not end a
 * round; its shares count toward the next block, whatever the payout scheme. Rounds are contiguous.
 *
 * @param block the block that ended it; null for the current round
 * @param firstSequence its first journal record, which is the pagination key
 * @param lastSequence the share that solved the block, or the block's record if that share was not credited; for the
 *     current round, its last share, or {@code firstSequence - 1} if it has none
 * @param startMillis when the previous round ended or, if there is none, the time of the first record, in epoch
 *     milliseconds
 * @param endMillis time of the record {@code lastSequence}
 * @param shares the number of shares credited in the round
 * @param work the total work of those shares
 * @param networkWork the expected hashes per block at the time of its newest share
 */
public record StoredRound(
        @Nullable Hash256 block,
        long firstSequence,
        long lastSequence,
        long startMillis,
        long endMillis,
        long shares,
        Work work,
        Work networkWork) {
    private static final BigInteger MILLION = BigInteger.valueOf(1_000_000);

    /**
     * Returns the round's effort: its work in millionths of the expected work, rounded down. Below 1,000,000 is lucky.
     * Returns 0 if the network difficulty is not known yet.
     */
    public long luckPpm() {
        return networkWork.equals(Work.ZERO)
                ? 0
                : work.toBigInteger()
                        .multiply(MILLION)
                        .divide(networkWork.toBigInteger())
                        .longValueExact();
    }
}
