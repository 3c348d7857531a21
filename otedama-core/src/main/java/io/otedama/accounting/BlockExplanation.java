package io.otedama.accounting;

import io.otedama.payout.BlockWeights;
import org.jspecify.annotations.Nullable;

/**
 * The inputs and the result of dividing one block's reward, as the {@code ledger explain} command shows them.
 *
 * @param finder the account number of the miner who found the block
 * @param value the block reward, in base units
 * @param weights each account's weight in the block's payout window or round, plus its weight in the rounds that this
 *     block took over from orphaned blocks
 * @param firstShare the journal sequence of the first share in those weights; 0 if the scheme does not weigh shares
 * @param lastShare the journal sequence of the last share in those weights
 * @param shares the amounts credited to accounts and the amounts that the coinbase pays directly, including the fee,
 *     the donation, the rounding remainder and the reserve's part
 * @param carried the unpaid balances from earlier blocks that this block's coinbase also pays
 * @param ownFees the accounts' own fees when the block was weighed, in basis points
 */
public record BlockExplanation(
        int finder,
        long value,
        BlockWeights weights,
        long firstShare,
        long lastShare,
        BlockShares shares,
        AccountAmounts carried,
        AccountAmounts ownFees) {

    /** Returns the own fee that applied to an account's part, in basis points; null if the pool's fee did. */
    public @Nullable Integer ownFee(int account) {
        return ownFees.contains(account) && !shares.direct().contains(account) ? (int) ownFees.get(account) : null;
    }
}
