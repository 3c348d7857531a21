package io.otedama.accounting;

import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;

/**
 * The fee, donation and payout scheme properties that apply to one block. They are captured when the block's weights
 * (each account's proportion of the reward) are fixed, so a later change of settings does not affect the block.
 *
 * @param roundBased whether the scheme pays by round, as PROP does. Such a block also pays for the rounds of the
 *     orphaned blocks before it
 * @param leavesRounds matters only if {@code roundBased} is false. If true, the unpaid rounds of earlier orphaned
 *     blocks stay open for a later block to pay. If false, as in journals of older releases, they are discarded when
 *     this block enters the chain
 */
record BlockTerms(
        int feeBasisPoints,
        int donationBasisPoints,
        int donationAccount,
        boolean toReserve,
        boolean roundBased,
        boolean leavesRounds) {
    void write(StateWriter out, boolean hasKeepWorkFormat) {
        out.putInt(feeBasisPoints).putInt(donationBasisPoints).putInt(donationAccount);
        out.putBoolean(toReserve).putBoolean(roundBased);
        if (hasKeepWorkFormat) {
            out.putBoolean(leavesRounds);
        }
    }

    static BlockTerms read(StateReader in, boolean hasKeepWorkFormat) {
        return new BlockTerms(
                in.getInt(),
                in.getInt(),
                in.getInt(),
                in.getBoolean(),
                in.getBoolean(),
                hasKeepWorkFormat && in.getBoolean());
    }
}
