package io.otedama.node.regtest;

import io.otedama.chain.Hash256;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Where the transactions of the best chain are, and which of them spent an output. Guarded by the chain's lock. */
final class ChainIndex {
    private final Map<Hash256, FoundTransaction> transactions = new HashMap<>();
    private final Map<OutPoint, FoundTransaction> spenders = new HashMap<>();
    private final Map<Hash256, RegtestTransaction> orphaned = new HashMap<>();

    void connected(ChainEntry entry) {
        int index = 0;
        for (RegtestTransaction transaction : entry.requireBlock().transactions()) {
            orphaned.remove(transaction.txid());
            FoundTransaction found = new FoundTransaction(transaction, entry, index++);
            transactions.put(transaction.txid(), found);
            if (!transaction.isCoinbase()) {
                transaction.inputs().forEach(input -> spenders.put(input.previous(), found));
            }
        }
    }

    void disconnected(ChainEntry entry) {
        for (RegtestTransaction transaction : entry.requireBlock().transactions()) {
            transactions.remove(transaction.txid());
            if (transaction.isCoinbase()) {
                orphaned.put(transaction.txid(), transaction);
            }
            transaction.inputs().forEach(input -> spenders.remove(input.previous()));
        }
    }

    @Nullable
    FoundTransaction find(Hash256 txid) {
        return transactions.get(txid);
    }

    /** A coinbase that was in the best chain; null when there is none. */
    @Nullable
    RegtestTransaction findOrphaned(Hash256 txid) {
        return orphaned.get(txid);
    }

    /** The transaction of the best chain that spent an output; null when none did. */
    @Nullable
    FoundTransaction spenderOf(OutPoint outPoint) {
        return spenders.get(outPoint);
    }
}
