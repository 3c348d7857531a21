package io.otedama.accounting;

import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;

/**
 * The fee, donation and scheme properties that were in force when a block's weights were fixed.
 *
 * @param roundBased whether the rounds of earlier orphans count towards it
 * @param leavesRounds whether those rounds otherwise pass to the next block; under older rules they end
 */
record BlockTerms(
        int feeBasisPoints,
        int donationBasisPoints,
        int donationAccount,
        boolean toReserve,
        boolean roundBased,
        boolean leavesRounds) {
    void write(StateWriter out, boolean newer) {
        out.putInt(feeBasisPoints).putInt(donationBasisPoints).putInt(donationAccount);
        out.putBoolean(toReserve).putBoolean(roundBased);
        if (newer) {
            out.putBoolean(leavesRounds);
        }
    }

    static BlockTerms read(StateReader in, boolean newer) {
        return new BlockTerms(
                in.getInt(), in.getInt(), in.getInt(), in.getBoolean(), in.getBoolean(), newer && in.getBoolean());
    }
}
