package io.otedama.simulation.family;

import io.otedama.chain.Hash256;
import io.otedama.simulation.time.SimulatedTime;
import io.otedama.spi.TxOutPoint;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The best chain and the mempool. As in {@code monerod}, a reorganisation leaves no trace of the old blocks, and returns
 * their transactions to the mempool even if they have become invalid. Thread-safe.
 */
final class Chain {
    /** The confirmations after which change and deposits can be spent: twenty minutes, as on Monero. */
    private static final int UNLOCK_CONFIRMATIONS = 2;

    private final List<Hash256> blocks = new ArrayList<>(List.of(SimulatedFamily.NETWORK.genesis()));
    private final Map<Hash256, Integer> heights = new HashMap<>(Map.of(blocks.get(0), 0));
    private final Map<Hash256, Mined> mined = new LinkedHashMap<>();
    private final Map<Hash256, Long> bootNumbers = new HashMap<>();
    private final Map<Hash256, Long> rewardMillis = new HashMap<>();
    private final Map<Hash256, Transaction> mempool = new LinkedHashMap<>();

    /** The height of the tip when each transaction last entered the mempool. */
    private final Map<Hash256, Integer> waitingSince = new HashMap<>();

    /** The height of the fork at which each transaction last left the chain. */
    private final Map<Hash256, Integer> removedAt = new HashMap<>();

    private int foreignBlocks;

    /** A transaction in the best chain. */
    record Mined(Hash256 id, Transaction transaction, int height, int unlockConfirmations) {
        TxOutPoint output() {
            return new TxOutPoint(id, 0);
        }

        long amount() {
            return transaction.toWallet();
        }
    }

    synchronized int height() {
        return blocks.size() - 1;
    }

    synchronized Hash256 tip() {
        return blocks.get(height());
    }

    synchronized Hash256 blockAt(int height) {
        return blocks.get(height);
    }

    synchronized int confirmations(Hash256 block) {
        return heights.containsKey(block) ? height() - heights.get(block) + 1 : 0;
    }

    synchronized boolean hasOtherBlockAt(int height, Hash256 block) {
        return height <= height() && !blockAt(height).equals(block);
    }

    /** Returns false if the block does not extend the tip. Fees are burnt, so every reward is the subsidy. */
    synchronized boolean addPoolBlock(Hash256 block, Hash256 parent, long boot) {
        if (!parent.equals(tip())) {
            return false;
        }
        append(block, transaction -> true);
        Transaction reward = Transaction.fromOutside("reward of " + block, List.of(), SimulatedFamily.SUBSIDY);
        mined.put(reward.id(), new Mined(reward.id(), reward, height(), SimulatedFamily.MATURITY));
        bootNumbers.put(reward.id(), boot);
        rewardMillis.put(reward.id(), SimulatedTime.instance().trueMillis());
        return true;
    }

    synchronized List<Mined> rewards() {
        return mined.values().stream().filter(Chain::isReward).toList();
    }

    synchronized long bootNumberOf(Hash256 reward) {
        return bootNumbers.get(reward);
    }

    /** Returns the time of a reward's block, by which the pool dates a regional server's. */
    synchronized long blockMillisOf(Hash256 reward) {
        return rewardMillis.get(reward);
    }

    synchronized void addForeignBlock(Predicate<Transaction> includes) {
        append(SimulatedFamily.hash("foreign block " + ++foreignBlocks), includes);
    }

    private void append(Hash256 block, Predicate<Transaction> includes) {
        List<Transaction> included =
                mempool.values().stream().filter(includes).filter(this::isValid).toList();
        blocks.add(block);
        heights.put(block, height());
        for (Transaction transaction : included) {
            mempool.remove(transaction.id());
            mined.put(transaction.id(), new Mined(transaction.id(), transaction, height(), UNLOCK_CONFIRMATIONS));
        }
    }

    synchronized void reorganise(int depth) {
        int fork = height() - depth;
        while (height() > fork) {
            heights.remove(blocks.remove(height()));
        }
        List<Mined> removed =
                mined.values().stream().filter(one -> one.height > fork).toList();
        for (int i = 0; i <= depth; i++) {
            addForeignBlock(transaction -> false);
        }
        for (Mined one : removed) {
            mined.remove(one.id);
            removedAt.put(one.id, fork);
            if (!isReward(one)) {
                addToMempool(one.transaction);
            }
        }
    }

    private static boolean isReward(Mined one) {
        return one.unlockConfirmations == SimulatedFamily.MATURITY;
    }

    /** Its inputs are no younger than its anchor, so they exist for as long as that block does. */
    synchronized boolean isValid(Transaction transaction) {
        return heights.containsKey(transaction.anchor());
    }

    synchronized List<Mined> minedInputsOf(Transaction transaction) {
        return transaction.inputs().stream()
                .flatMap(input -> mined(input.txid()).stream())
                .toList();
    }

    synchronized void addToMempool(Transaction transaction) {
        mempool.put(transaction.id(), transaction);
        waitingSince.put(transaction.id(), height());
    }

    synchronized void flush(Hash256 txid) {
        mempool.remove(txid);
    }

    synchronized List<Transaction> mempool() {
        return List.copyOf(mempool.values());
    }

    synchronized boolean isInMempool(Hash256 txid) {
        return mempool.containsKey(txid);
    }

    /** Returns how many blocks have omitted a transaction that is in the mempool; 0 for any other. */
    synchronized int omissions(Hash256 txid) {
        return isInMempool(txid) ? height() - waitingSince.get(txid) : 0;
    }

    synchronized Optional<Mined> mined(Hash256 txid) {
        return Optional.ofNullable(mined.get(txid));
    }

    /** Returns the transactions of the best chain, oldest first. */
    synchronized List<Transaction> minedTransactions() {
        return mined.values().stream().map(Mined::transaction).toList();
    }

    /** Returns the wallet's transactions in the best chain and the mempool, oldest first. */
    synchronized List<Transaction> sends() {
        return Stream.concat(minedTransactions().stream(), mempool.values().stream())
                .filter(Transaction::isFromWallet)
                .toList();
    }

    synchronized Optional<Transaction> spenderOf(List<TxOutPoint> outputs) {
        return sends().stream()
                .filter(send -> !Collections.disjoint(send.inputs(), outputs))
                .findFirst();
    }

    /** Returns the depth of the branch that has removed one of these outputs; 0 if all are in the chain. */
    synchronized int depthOfLoss(List<TxOutPoint> outputs) {
        return outputs.stream()
                .filter(output -> !mined.containsKey(output.txid()))
                .mapToInt(output -> height() - removedAt.get(output.txid()))
                .max()
                .orElse(0);
    }

    /** Returns the wallet's outputs that nothing in the chain or the mempool spends, without immature rewards. */
    synchronized List<Mined> unspent() {
        Set<TxOutPoint> spent =
                sends().stream().flatMap(send -> send.inputs().stream()).collect(Collectors.toSet());
        return mined.values().stream()
                .filter(one -> one.amount() > 0 && !spent.contains(one.output()))
                .filter(one -> !isReward(one) || isUnlocked(one))
                .toList();
    }

    synchronized boolean isUnlocked(Mined one) {
        return height() - one.height + 1 >= one.unlockConfirmations;
    }
}
