package io.otedama.monero.wallet;

import io.otedama.chain.Hash256;
import io.otedama.internal.RecentMap;
import io.otedama.monero.wallet.Daemon.Spent;
import io.otedama.monero.wallet.Daemon.Transaction;
import io.otedama.spi.ChainView.BlockPosition;
import io.otedama.spi.ChainView.State;
import io.otedama.spi.TransactionState;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Determines the state of a transaction from the daemon's chain and mempool rather than from the wallet's records. */
final class TransactionStates {
    /** A transaction left out of this many blocks, about twenty minutes' worth, is reported as stuck. */
    private static final int STUCK_BLOCKS = 10;

    /** The maximum number of tracked mempool transactions; more than all versions of all open payments. */
    private static final int MAX_WAITING = 1_024;

    private final WalletRpc wallet;
    private final SendHistory history;
    private final Map<Hash256, MempoolWait> waits = RecentMap.byUse(MAX_WAITING);

    /** The heights of the tip when a transaction was first and last seen in the mempool. */
    private record MempoolWait(int first, int last) {
        int blocks() {
            return last - first;
        }
    }

    TransactionStates(WalletRpc wallet, SendHistory history) {
        this.wallet = wallet;
        this.history = history;
    }

    TransactionState of(Daemon daemon, Hash256 txid, List<Hash256> keyImages) {
        TransactionState state = find(daemon, txid, keyImages);
        if (state.status() == TransactionState.Status.IN_MEMPOOL) {
            waits.merge(
                    txid,
                    new MempoolWait(daemon.tip(), daemon.tip()),
                    (before, now) -> new MempoolWait(Math.min(before.first, now.first), now.last));
        } else {
            waits.remove(txid);
        }
        return state;
    }

    /**
     * Explains why a transaction is stuck in the mempool, if it is. The daemon returns the transactions of orphaned
     * blocks to its mempool and keeps them for days, even invalid ones.
     */
    Optional<String> whyStuck(Hash256 txid) {
        return Optional.ofNullable(waits.get(txid))
                .filter(wait -> wait.blocks() >= STUCK_BLOCKS)
                .map(wait -> "the last " + STUCK_BLOCKS + " blocks have omitted transaction " + txid
                        + ". Unless blocks are full, the likely cause is a reorganisation or a daemon crash. Run `flush_txpool "
                        + txid
                        + "` in every monerod of the pool and of its wallet. The pool then broadcasts it again if it is"
                        + " valid, and otherwise signs it again within twenty minutes");
    }

    private TransactionState find(Daemon daemon, Hash256 txid, List<Hash256> keyImages) {
        Optional<Transaction> found = daemon.transaction(txid);
        if (found.isPresent()) {
            return stateOf(daemon, found.get());
        }
        Map<Hash256, Spent> spent = daemon.spent(keyImages);
        if (spent.isEmpty()) {
            return hasLostAnInput(daemon, txid, keyImages)
                    ? TransactionState.lost(blocksSinceLoss(daemon, txid))
                    : TransactionState.UNKNOWN;
        }
        return daemon.transaction(txid) // It may have arrived between the two calls.
                .map(arrived -> stateOf(daemon, arrived))
                .orElseGet(() ->
                        TransactionState.conflicted(findConflict(daemon, spent).orElse(null)));
    }

    private static TransactionState stateOf(Daemon daemon, Transaction transaction) {
        if (!transaction.isMined()) {
            return TransactionState.IN_MEMPOOL;
        }
        int confirmations = Math.max(1, daemon.tip() - transaction.height() + 1);
        return TransactionState.confirmed(confirmations, daemon.blockAt(transaction.height()), transaction.height());
    }

    /**
     * Finds the conflicting transaction. The daemon does not report what spent a key image, but a mined conflict is in
     * the wallet's history.
     */
    private Optional<Hash256> findConflict(Daemon daemon, Map<Hash256, Spent> spent) {
        List<Hash256> candidates;
        if (spent.containsValue(Spent.IN_CHAIN)) {
            wallet.refresh();
            candidates = history.minedIds();
        } else {
            candidates = daemon.mempool();
        }
        return daemon.spenders(spent.keySet(), candidates).stream()
                .map(Transaction::txid)
                .findFirst();
    }

    /**
     * Returns whether this wallet signed the transaction and, although it is up to date, no longer has one of the
     * inputs.
     */
    private boolean hasLostAnInput(Daemon daemon, Hash256 txid, List<Hash256> keyImages) {
        if (SignedPayment.read(wallet, txid).isEmpty()) {
            return false;
        }
        wallet.refresh();
        return wallet.height() >= daemon.tip() && !keyImages.stream().allMatch(wallet::hasOutput);
    }

    /**
     * Returns the blocks since an input was lost, counted from the block at which that was first seen, since nothing
     * records when it happened. That block is stored in the wallet, so that a command run on the stopped pool continues
     * the count.
     */
    private int blocksSinceLoss(Daemon daemon, Hash256 txid) {
        String key = "lost." + txid;
        Optional<BlockPosition> first = wallet.attribute(key)
                .map(block -> daemon.find(Hash256.ofDisplay(block)))
                .filter(position -> position.state() == State.IN_CHAIN);
        if (first.isEmpty()) {
            wallet.setAttribute(key, daemon.blockAt(daemon.tip()).toString());
        }
        return first.map(BlockPosition::confirmations).orElse(1);
    }
}
