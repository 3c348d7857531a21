package io.otedama.accounting;

import io.otedama.payout.BlockWeights;

/**
 * The inputs and the result of dividing one block's reward, as {@code ledger explain} shows them.
 *
 * @param finder the finder's account number
 * @param value base units
 * @param weights of the block's own window or round, and of the rounds of orphans that count for it
 * @param firstShare sequence of the first share that they count; 0 if the scheme does not weigh shares
 * @param lastShare sequence of the last one
 * @param shares what is owed, and what its coinbase pays itself; fee, donation, rounding and reserve among them
 * @param carried the older balances that its coinbase pays in addition to the block's value
 */
public record BlockExplanation(
        int finder,
        long value,
        BlockWeights weights,
        long firstShare,
        long lastShare,
        BlockShares shares,
        AccountAmounts carried) {}
