package io.otedama.node.wallet;

import io.otedama.node.rpc.RpcException;
import io.otedama.spi.TxOutPoint;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Makes locking and unlocking UTXOs idempotent. Current daemons reject a redundant {@code lockunspent}; older ones
 * accept anything, so this class first asks them what is locked and what is spent. Not thread-safe.
 */
final class CoinLocks {
    private static final String SPENT = "expected unspent output";
    private static final String LOCKED = "already locked";

    private final WalletRpc rpc;
    private final LockNotes notes;

    /** UTXOs that this process locked; some may have been spent since. */
    private final Set<TxOutPoint> ours = new HashSet<>();

    /**
     * UTXOs that should be unlocked, kept until the daemon has confirmed it. The daemon holds a lock for as long as it
     * runs.
     */
    private final Set<TxOutPoint> toUnlock = new HashSet<>();

    CoinLocks(WalletRpc rpc, @Nullable Path notes) {
        this.rpc = rpc;
        this.notes = new LockNotes(notes);
    }

    void lock(List<TxOutPoint> coins) {
        Set<TxOutPoint> locked = new HashSet<>(rpc.locked());
        ours.addAll(coins);
        List<TxOutPoint> open = new ArrayList<>(coins);
        open.removeAll(locked);
        if (!rpc.abilities().testsMempoolAccept()) {
            lockUnspent(open);
            coins.stream()
                    .filter(locked::contains)
                    .filter(rpc::isSpent)
                    .forEach(coin ->
                            tryChange(true, List.of(coin))); // An older daemon would keep spent UTXOs locked forever.
            return;
        }
        if (!open.isEmpty() && !tryChange(false, open)) {
            // One spent UTXO fails the whole call, so lock them individually.
            open.forEach(coin -> tryChange(false, List.of(coin)));
        }
    }

    /**
     * Locks all of these UTXOs or none. If two programs want the same one, the daemon decides which comes first.
     *
     * @return false if one of them is already locked or spent
     */
    boolean take(List<TxOutPoint> coins) {
        if (coins.isEmpty()) {
            return true;
        }
        notes.write(coins);
        if (takeAll(coins)) {
            ours.addAll(coins);
            return true;
        }
        notes.clear();
        return false;
    }

    private boolean takeAll(List<TxOutPoint> coins) {
        if (!rpc.abilities().testsMempoolAccept()) {
            return takeFree(coins);
        }
        try {
            rpc.lockOnce(coins);
            return true;
        } catch (RpcException e) {
            String words = e.nodeMessage();
            if (e.code() == RpcException.BAD_PARAMETER && (words.contains(LOCKED) || words.contains(SPENT))) {
                return false;
            }
            throw e;
        }
    }

    /**
     * Locks the UTXOs on an older daemon. Two programs can both lock a UTXO here; the second transaction is then
     * rejected on broadcast.
     */
    private boolean takeFree(List<TxOutPoint> coins) {
        if (!Collections.disjoint(rpc.locked(), coins)) {
            return false;
        }
        rpc.lockUnspent(false, coins);
        if (coins.stream().noneMatch(rpc::isSpent)) { // Once they are locked, the wallet does not select them itself.
            return true;
        }
        rpc.lockUnspent(true, coins);
        return false;
    }

    private void lockUnspent(List<TxOutPoint> coins) {
        List<TxOutPoint> open =
                coins.stream().filter(coin -> !rpc.isSpent(coin)).toList();
        if (!open.isEmpty()) {
            rpc.lockUnspent(false, open);
        }
    }

    /** Returns the unspent UTXOs that another program has locked. */
    Set<TxOutPoint> others() {
        Set<TxOutPoint> locked = new HashSet<>(rpc.locked());
        ours.retainAll(locked);
        locked.removeAll(ours);
        if (!rpc.abilities().testsMempoolAccept()) {
            locked.removeIf(rpc::isSpent);
        }
        return locked;
    }

    /** Unlocks the UTXOs. If this fails, the next {@link #freeLeftovers} retries. */
    void unlock(List<TxOutPoint> coins) {
        unlockLater(coins);
        freeLeftovers();
    }

    /** Queues these UTXOs for the next {@link #freeLeftovers}. Makes no RPC call. */
    void unlockLater(List<TxOutPoint> coins) {
        coins.forEach(ours::remove); // any later lock on them is another program's
        toUnlock.addAll(coins);
    }

    /** Unlocks the UTXOs that a failed call, or a previous process that was killed, left locked. */
    void freeLeftovers() {
        toUnlock.addAll(notes.take());
        if (toUnlock.isEmpty()) {
            return;
        }
        toUnlock.retainAll(new HashSet<>(rpc.locked()));
        toUnlock.forEach(coin -> tryChange(true, List.of(coin)));
        toUnlock.clear();
        notes.clear();
    }

    /**
     * Locks or unlocks all of these UTXOs or none.
     *
     * @return false if one of them is spent, already in that state, or belongs to another wallet
     */
    private boolean tryChange(boolean unlock, List<TxOutPoint> coins) {
        return WalletRpc.unless(RpcException.BAD_PARAMETER, () -> rpc.lockUnspent(unlock, coins))
                .isPresent();
    }
}
