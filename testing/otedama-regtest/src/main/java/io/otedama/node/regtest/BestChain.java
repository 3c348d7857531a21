package io.otedama.node.regtest;

import static io.otedama.node.regtest.RejectedException.invalidIf;

import io.otedama.chain.Hash256;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The active chain: the branch with the most work, whose blocks have been applied to the UTXO set. Among equal branches
 * the first seen wins. Guarded by the chain's lock.
 *
 * <pre>
 *   active     G - 1 - 2 - 3          tip 3
 *   candidate          \ 3' - 4'      more work: disconnect 3, connect 3', connect 4'
 * </pre>
 */
final class BestChain {
    private static final Comparator<ChainEntry> BY_WORK_THEN_ARRIVAL = Comparator.comparing(
                    (ChainEntry entry) -> entry.work())
            .thenComparing(ChainEntry::arrival, Comparator.reverseOrder());

    /** The blocks of the active chain, by height. */
    private final NavigableMap<Integer, ChainEntry> active = new TreeMap<>();

    private final Set<ChainEntry> candidates = new LinkedHashSet<>();
    private final Collection<ChainEntry> allEntries;
    private final TransactionRules rules;
    private final CoinSet coins;

    /** Indexes of the active chain: transactions by txid, and the transaction that spent each outpoint. */
    final Map<Hash256, FoundTransaction> transactions = new HashMap<>();

    final Map<OutPoint, FoundTransaction> spenders = new HashMap<>();

    /** Coinbase transactions of blocks that were disconnected from the best chain. */
    final Map<Hash256, RegtestTransaction> orphaned = new HashMap<>();

    /**
     * @param allEntries every known entry, kept up to date by the owner
     */
    BestChain(ChainEntry genesis, TransactionRules rules, CoinSet coins, Collection<ChainEntry> allEntries) {
        this.allEntries = allEntries;
        this.rules = rules;
        this.coins = coins;
        append(genesis);
        index(genesis);
    }

    ChainEntry tip() {
        return active.lastEntry().getValue();
    }

    @Nullable
    ChainEntry at(int height) {
        return active.get(height);
    }

    boolean contains(ChainEntry entry) {
        return at(entry.height()) == entry;
    }

    /** Returns 1 for the tip and one more for each earlier block; -1 if the block is not in the active chain. */
    int confirmations(ChainEntry entry) {
        return contains(entry) ? tip().height() - entry.height() + 1 : -1;
    }

    /** Returns the entry and those of its ancestors that are not in the active chain, oldest first. */
    Deque<ChainEntry> inactiveBranch(ChainEntry last) {
        Deque<ChainEntry> branch = new ArrayDeque<>();
        for (ChainEntry entry = last; entry != null && !contains(entry); entry = entry.parent()) {
            branch.push(entry);
        }
        return branch;
    }

    /**
     * Considers a new block as a candidate tip. It, or a descendant that was waiting for it, may now end the best
     * branch.
     */
    void consider(ChainEntry arrived) {
        candidates.add(arrived);
        activateBest();
    }

    /** Makes a block the tip without applying it to the UTXO set. */
    void append(ChainEntry entry) {
        entry.markConnected(List.of());
        active.put(entry.height(), entry);
    }

    void remove(ChainEntry entry) {
        active.remove(entry.height());
    }

    /** Marks a block of the active chain as invalid and reorganises to the best remaining branch. */
    void invalidate(ChainEntry entry) {
        if (entry.height() <= rules.consensus().startHeight() || !contains(entry)) {
            throw new IllegalArgumentException(entry.hash() + " is not in the best chain, or is its first block");
        }
        while (contains(entry)) {
            disconnectTip();
        }
        entry.fail("invalidated");
        candidates.addAll(allEntries);
        activateBest();
    }

    /** Validates a block by connecting it to the tip and undoing that again. */
    void testConnect(RegtestBlock block) throws RejectedException {
        coins.undo(connect(block, tip().height() + 1));
    }

    private void activateBest() {
        while (true) {
            candidates.removeIf(entry -> entry.work().compareTo(tip().work()) <= 0);
            ChainEntry target = candidates.stream()
                    .filter(this::isConnectable)
                    .max(BY_WORK_THEN_ARRIVAL)
                    .orElse(null);
            if (target == null) {
                return;
            }
            if (!reorganiseTo(target)) {
                candidates.addAll(allEntries); // The branch just disconnected is a candidate again.
            }
        }
    }

    private boolean isConnectable(ChainEntry last) {
        return inactiveBranch(last).stream().noneMatch(entry -> entry.isFailed() || entry.block() == null);
    }

    /**
     * Reorganises to the target. Returns false if a block on the way was rejected; the tip is then the last valid block
     * before it.
     */
    private boolean reorganiseTo(ChainEntry target) {
        Deque<ChainEntry> path = inactiveBranch(target);
        while (tip() != path.getFirst().parent()) {
            disconnectTip();
        }
        for (ChainEntry next : path) {
            try {
                next.markConnected(connect(next.requireBlock(), next.height()));
                active.put(next.height(), next);
                index(next);
            } catch (RejectedException e) {
                next.fail(e.reason());
                return false;
            }
        }
        return true;
    }

    /** Applies a block to the UTXO set and returns the undo data. If the block is rejected, the set is unchanged. */
    private List<CoinSet.Change> connect(RegtestBlock block, int height) throws RejectedException {
        List<CoinSet.Change> undoLog = new ArrayList<>();
        try {
            long fees = 0;
            for (RegtestTransaction transaction : block.transactions()) {
                if (!transaction.isCoinbase()) {
                    fees += rules.checkInputs(transaction, coins, height);
                    invalidIf(!rules.consensus().isInMoneyRange(fees), "bad-txns-accumulated-fee-outofrange");
                    TransactionRules.checkScripts(transaction, coins, "block");
                }
                coins.apply(transaction, height, undoLog);
            }
            invalidIf(block.coinbase().outputValue() > rules.consensus().subsidy(height) + fees, "bad-cb-amount");
            return undoLog;
        } catch (RejectedException e) {
            coins.undo(undoLog);
            throw e;
        }
    }

    private void disconnectTip() {
        ChainEntry tip = tip();
        coins.undo(tip.requireUndo());
        unindex(tip);
        active.remove(tip.height());
    }

    private void index(ChainEntry entry) {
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

    private void unindex(ChainEntry entry) {
        for (RegtestTransaction transaction : entry.requireBlock().transactions()) {
            transactions.remove(transaction.txid());
            if (transaction.isCoinbase()) {
                orphaned.put(transaction.txid(), transaction);
            }
            transaction.inputs().forEach(input -> spenders.remove(input.previous()));
        }
    }
}
