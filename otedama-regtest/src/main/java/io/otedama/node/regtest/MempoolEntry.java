package io.otedama.node.regtest;

import io.otedama.chain.Hash256;
import java.util.stream.Stream;

/**
 * A transaction that waits for a block.
 *
 * @param fee base units
 * @param sigopCost its share of a block's signature operation budget
 */
record MempoolEntry(RegtestTransaction transaction, long fee, int sigopCost) {
    Hash256 txid() {
        return transaction.txid();
    }

    /** The transactions whose outputs it spends. */
    Stream<Hash256> parents() {
        return transaction.inputs().stream().map(input -> input.previous().txid());
    }
}
