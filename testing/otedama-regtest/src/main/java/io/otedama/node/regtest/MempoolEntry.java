package io.otedama.node.regtest;

import io.otedama.chain.Hash256;
import java.util.stream.Stream;

/**
 * A transaction in the mempool.
 *
 * @param fee in base units
 * @param sigopCost its cost against a block's signature operation limit
 */
record MempoolEntry(RegtestTransaction transaction, long fee, int sigopCost) {
    Hash256 txid() {
        return transaction.txid();
    }

    /** Returns the txids of the transactions whose outputs it spends. */
    Stream<Hash256> parents() {
        return transaction.inputs().stream().map(input -> input.previous().txid());
    }
}
