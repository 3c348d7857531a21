package io.otedama.node.regtest;

import static io.otedama.node.regtest.RejectedException.invalidIf;

import io.otedama.chain.Hash256;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The valid unconfirmed transactions, parents before children. It also provides a view of the UTXO set with all of them
 * applied. Guarded by the chain's lock.
 */
final class Mempool {
    /** Most transactions that wait at a time. */
    static final int MAX_TRANSACTIONS = 5_000;

    /** Standard transactions weigh no more; what is greater is not relayed. */
    static final int MAX_TRANSACTION_WEIGHT = 400_000;

    /** What a block keeps free for its coinbase. */
    private static final int RESERVED_WEIGHT = 8_000;

    private static final int RESERVED_SIGOP_COST = 400;

    private final CoinSet coins;
    private final TransactionRules rules;
    private final Map<Hash256, MempoolEntry> entries = new LinkedHashMap<>();
    private final Map<OutPoint, MempoolEntry> spenders = new HashMap<>();
    private final boolean replaces;
    private long sequence;

    /**
     * @param replaces whether a transaction with a higher fee replaces mempool transactions that spend the same coins
     */
    Mempool(CoinSet coins, Consensus consensus, boolean replaces) {
        this.coins = coins;
        this.replaces = replaces;
        this.rules = new TransactionRules(consensus);
    }

    /** Grows with every change. */
    long sequence() {
        return sequence;
    }

    int size() {
        return entries.size();
    }

    Collection<MempoolEntry> entries() {
        return Collections.unmodifiableCollection(entries.values());
    }

    /** Those that fit into a block, parents first; what depends on something left out is left out too. */
    List<MempoolEntry> forBlock() {
        List<MempoolEntry> chosen = new ArrayList<>();
        Set<Hash256> leftOut = new HashSet<>();
        long weight = Consensus.MAX_BLOCK_WEIGHT - RESERVED_WEIGHT;
        int sigops = Consensus.MAX_SIGOP_COST - RESERVED_SIGOP_COST;
        for (MempoolEntry entry : entries.values()) {
            RegtestTransaction transaction = entry.transaction();
            boolean fits = transaction.weight() <= weight && entry.sigopCost() <= sigops;
            if (!fits || entry.parents().anyMatch(leftOut::contains)) {
                leftOut.add(transaction.txid());
                continue;
            }
            chosen.add(entry);
            weight -= transaction.weight();
            sigops -= entry.sigopCost();
        }
        return chosen;
    }

    @Nullable
    MempoolEntry find(Hash256 txid) {
        return entries.get(txid);
    }

    /** The waiting transaction that spends an output; null when none does. */
    @Nullable
    MempoolEntry spenderOf(OutPoint outPoint) {
        return spenders.get(outPoint);
    }

    boolean isSpent(OutPoint outPoint) {
        return spenders.containsKey(outPoint);
    }

    /** Null when there is no such output, or it is spent. */
    @Nullable
    Coin find(OutPoint outPoint) {
        return spenders.containsKey(outPoint) ? null : findSpentOrNot(outPoint);
    }

    /** As {@link #find(OutPoint)}, also when a waiting transaction spends it. */
    @Nullable
    Coin findSpentOrNot(OutPoint outPoint) {
        MempoolEntry parent = entries.get(outPoint.txid());
        if (parent == null) {
            return coins.find(outPoint);
        }
        TxOutput output = parent.transaction().output(outPoint.index());
        return output == null ? null : new Coin(output.value(), output.script(), Integer.MAX_VALUE, false);
    }

    /**
     * Judges a transaction for the block after {@code tip}, and changes nothing.
     *
     * @throws RejectedException with Bitcoin Core's word when it is not valid there
     */
    MempoolEntry check(RegtestTransaction transaction, ChainEntry tip) throws RejectedException {
        rules.check(transaction);
        invalidIf(transaction.isCoinbase(), "coinbase");
        invalidIf(transaction.weight() > MAX_TRANSACTION_WEIGHT, "tx-size");
        int height = tip.height() + 1;
        invalidIf(!TransactionRules.isFinal(transaction, height, tip.medianTimePast()), "non-final");
        invalidIf(entries.containsKey(transaction.txid()), "txn-already-in-mempool");
        Set<MempoolEntry> rivals = rivals(transaction);
        invalidIf(
                !rivals.isEmpty() && !(replaces && rivals.stream().noneMatch(this::hasChild)), "txn-mempool-conflict");
        TransactionRules.CoinView view = outPoint -> {
            MempoolEntry spender = spenderOf(outPoint);
            return spender == null || rivals.contains(spender) ? findSpentOrNot(outPoint) : null;
        };
        long fee = rules.checkInputs(transaction, view, height);
        long replaced = rivals.stream().mapToLong(MempoolEntry::fee).sum();
        invalidIf(!rivals.isEmpty() && fee < replaced + RelayRules.virtualBytes(transaction), "insufficient fee");
        TransactionRules.checkScripts(transaction, view, "mempool");
        invalidIf(entries.size() >= MAX_TRANSACTIONS, "mempool full");
        return new MempoolEntry(transaction, fee, Scripts.signatureOperationCost(transaction));
    }

    /** Waiting transactions that spend one of the same coins. */
    Set<MempoolEntry> rivals(RegtestTransaction transaction) {
        Set<MempoolEntry> rivals = new LinkedHashSet<>();
        for (TxInput input : transaction.inputs()) {
            MempoolEntry spender = spenderOf(input.previous());
            if (spender != null) {
                rivals.add(spender);
            }
        }
        return rivals;
    }

    private boolean hasChild(MempoolEntry entry) {
        return spenders.keySet().stream().anyMatch(spent -> spent.txid().equals(entry.txid()));
    }

    /** After a change of the chain: transactions of blocks that were left come first, then those that waited. */
    void rebuild(List<RegtestTransaction> returned, ChainEntry tip) {
        List<RegtestTransaction> waiting = new ArrayList<>(returned);
        entries.values().forEach(entry -> waiting.add(entry.transaction()));
        entries.clear();
        spenders.clear();
        sequence++;
        waiting.forEach(transaction -> addIfValid(transaction, tip));
    }

    /** Nothing happens when it is not valid. */
    void addIfValid(RegtestTransaction transaction, ChainEntry tip) {
        try {
            add(check(transaction, tip));
        } catch (RejectedException ignored) {
            // mined, or in conflict with what was mined: it no longer waits
        }
    }

    /** Takes what {@link #check} has just found good. */
    void add(MempoolEntry entry) {
        RegtestTransaction transaction = entry.transaction();
        for (MempoolEntry rival : rivals(transaction)) {
            entries.remove(rival.txid());
            rival.transaction().inputs().forEach(input -> spenders.remove(input.previous()));
        }
        entries.put(transaction.txid(), entry);
        transaction.inputs().forEach(input -> spenders.put(input.previous(), entry));
        sequence++;
    }
}
