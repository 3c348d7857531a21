package io.otedama.payment;

import io.otedama.chain.Hash256;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * What books and journal say of transactions.
 *
 * @param whole payments of a wallet of the pool, and what the operator said is no payment
 * @param byHand base units by account that orders have booked; the transaction may have paid more
 */
record KnownTransactions(Set<Hash256> whole, Map<Hash256, Map<Integer, Long>> byHand) {
    KnownTransactions() {
        this(new HashSet<>(), new HashMap<>());
    }

    /** A transaction is booked once for an account, so what is told twice counts once. */
    void addByHand(Hash256 txid, Map<Integer, Long> paid) {
        byHand.computeIfAbsent(txid, id -> new HashMap<>()).putAll(paid);
    }
}
