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
    /** The maximum number of transactions in the mempool. */
    static final int MAX_TRANSACTIONS = 5_000;

    /** The maximum standard transaction weight; heavier transactions are not relayed. */
    static final int MAX_TRANSACTION_WEIGHT = 400_000;

    /** The block weight reserved for the coinbase. */
    private static final int RESERVED_WEIGHT = 8_000;

    private static final int RESERVED_SIGOP_COST = 400;

    private final CoinSet coins;
    private final TransactionRules rules;
    private final Map<Hash256, MempoolEntry> entries = new LinkedHashMap<>();
    private final Map<OutPoint, MempoolEntry> spenders = new HashMap<>();
    private final boolean rbfEnabled;
    private long sequence;

    /**
     * @param rbfEnabled whether a transaction with a higher fee replaces mempool transactions that spend the same UTXOs
     *     (RBF)
     */
    Mempool(CoinSet coins, Consensus consensus, boolean rbfEnabled) {
        this.coins = coins;
        this.rbfEnabled = rbfEnabled;
        this.rules = new TransactionRules(consensus);
    }

    /** Returns a counter that increases with every change. */
    long sequence() {
        return sequence;
    }

    int size() {
        return entries.size();
    }

    Collection<MempoolEntry> entries() {
        return Collections.unmodifiableCollection(entries.values());
    }

    /**
     * Selects the transactions that fit into a block, parents first. Descendants of an omitted transaction are omitted
     * too.
     */
    List<MempoolEntry> selectForBlock() {
        List<MempoolEntry> chosen = new ArrayList<>();
        Set<Hash256> omitted = new HashSet<>();
        long weight = Consensus.MAX_BLOCK_WEIGHT - RESERVED_WEIGHT;
        int sigops = Consensus.MAX_SIGOP_COST - RESERVED_SIGOP_COST;
        for (MempoolEntry entry : entries.values()) {
            RegtestTransaction transaction = entry.transaction();
            boolean fits = transaction.weight() <= weight && entry.sigopCost() <= sigops;
            if (!fits || entry.parents().anyMatch(omitted::contains)) {
                omitted.add(transaction.txid());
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

    /** Returns the mempool transaction that spends an output; null if there is none. */
    @Nullable
    MempoolEntry spenderOf(OutPoint outPoint) {
        return spenders.get(outPoint);
    }

    boolean isSpent(OutPoint outPoint) {
        return spenders.containsKey(outPoint);
    }

    /** Looks up an output; null if it does not exist or is spent. */
    @Nullable
    Coin find(OutPoint outPoint) {
        return spenders.containsKey(outPoint) ? null : findIgnoringSpends(outPoint);
    }

    /** Like {@link #find(OutPoint)}, but also returns an output that a mempool transaction spends. */
    @Nullable
    Coin findIgnoringSpends(OutPoint outPoint) {
        MempoolEntry parent = entries.get(outPoint.txid());
        if (parent == null) {
            return coins.find(outPoint);
        }
        TxOutput output = parent.transaction().output(outPoint.index());
        return output == null ? null : new Coin(output.value(), output.script(), Integer.MAX_VALUE, false);
    }

    /**
     * Validates a transaction for the block after {@code tip}, without adding it.
     *
     * @throws RejectedException with Bitcoin Core's rejection reason if it is invalid there
     */
    MempoolEntry check(RegtestTransaction transaction, ChainEntry tip) throws RejectedException {
        rules.check(transaction);
        invalidIf(transaction.isCoinbase(), "coinbase");
        invalidIf(transaction.weight() > MAX_TRANSACTION_WEIGHT, "tx-size");
        int height = tip.height() + 1;
        invalidIf(!TransactionRules.isFinal(transaction, height, tip.medianTimePast()), "non-final");
        invalidIf(entries.containsKey(transaction.txid()), "txn-already-in-mempool");
        Set<MempoolEntry> conflicts = conflicts(transaction);
        invalidIf(
                !conflicts.isEmpty() && !(rbfEnabled && conflicts.stream().noneMatch(this::hasChild)),
                "txn-mempool-conflict");
        TransactionRules.CoinView view = outPoint -> {
            MempoolEntry spender = spenderOf(outPoint);
            return spender == null || conflicts.contains(spender) ? findIgnoringSpends(outPoint) : null;
        };
        long fee = rules.checkInputs(transaction, view, height);
        long replacedFees = conflicts.stream().mapToLong(MempoolEntry::fee).sum();
        invalidIf(
                !conflicts.isEmpty() && fee < replacedFees + RelayRules.virtualBytes(transaction), "insufficient fee");
        TransactionRules.checkScripts(transaction, view, "mempool");
        invalidIf(entries.size() >= MAX_TRANSACTIONS, "mempool full");
        return new MempoolEntry(transaction, fee, Scripts.signatureOperationCost(transaction));
    }

    /** Returns the mempool transactions that spend any of the same outputs. */
    Set<MempoolEntry> conflicts(RegtestTransaction transaction) {
        Set<MempoolEntry> conflicts = new LinkedHashSet<>();
        for (TxInput input : transaction.inputs()) {
            MempoolEntry spender = spenderOf(input.previous());
            if (spender != null) {
                conflicts.add(spender);
            }
        }
        return conflicts;
    }

    private boolean hasChild(MempoolEntry entry) {
        return spenders.keySet().stream().anyMatch(spent -> spent.txid().equals(entry.txid()));
    }

    /**
     * Rebuilds the mempool after a tip change: first the transactions of disconnected blocks, then the previous mempool
     * entries.
     */
    void rebuild(List<RegtestTransaction> disconnected, ChainEntry tip) {
        List<RegtestTransaction> candidates = new ArrayList<>(disconnected);
        entries.values().forEach(entry -> candidates.add(entry.transaction()));
        entries.clear();
        spenders.clear();
        sequence++;
        candidates.forEach(transaction -> addIfValid(transaction, tip));
    }

    /** Adds the transaction, or does nothing if it is invalid. */
    void addIfValid(RegtestTransaction transaction, ChainEntry tip) {
        try {
            add(check(transaction, tip));
        } catch (RejectedException ignored) {
            // It was mined or conflicts with a mined transaction, so it is dropped.
        }
    }

    /** Adds an entry that {@link #check} has just validated, evicting any conflicts. */
    void add(MempoolEntry entry) {
        RegtestTransaction transaction = entry.transaction();
        for (MempoolEntry conflict : conflicts(transaction)) {
            entries.remove(conflict.txid());
            conflict.transaction().inputs().forEach(input -> spenders.remove(input.previous()));
        }
        entries.put(transaction.txid(), entry);
        transaction.inputs().forEach(input -> spenders.put(input.previous(), entry));
        sequence++;
    }
}
