package io.otedama.ledger;

import io.otedama.annotation.Internal;

/**
 * Receives the fee that the pool withholds from each miner's credit. The ledger posts only net amounts, and computes these
 * figures only for such a listener, so they affect no balance. The fee of a credit that is not reported is unknown. Amounts
 * are in base units. Called on the ledger's thread, before the record's postings are committed.
 */
@Internal
public interface FeeListener {
    /** Receives a miner's part of a mature block or of an upstream's payment. */
    void onReward(int account, long net, long fee);

    /** Receives a credit for shares, whose fee is {@code fee + remainder / divisor}. */
    void onShares(int account, long net, long fee, int remainder, int divisor);
}
