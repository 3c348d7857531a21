package io.otedama.node.wallet;

import io.otedama.node.rpc.RpcException;
import io.otedama.spi.TxOutPoint;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Makes locking and unlocking UTXOs idempotent. Current daemons reject a redundant {@code lockunspent}; older ones
 * accept anything, so this class first asks them what is locked and what is spent. Not thread-safe.
 */
final class CoinLocks {
    private static final String SPENT_MESSAGE = "expected unspent output";
    private static final String LOCKED_MESSAGE = "already locked";

    private final WalletRpc rpc;
    private final LockNotes lockFile;

    /** UTXOs that this process locked; some may have been spent since. */
    private final Set<TxOutPoint> lockedByPool = new HashSet<>();

    /**
     * UTXOs that should be unlocked, kept until the daemon has confirmed it. The daemon holds a lock for as long as it
     * runs.
     */
    private final Set<TxOutPoint> toUnlock = new HashSet<>();

    private Consumer<List<TxOutPoint>> listener = coins -> {};

    CoinLocks(WalletRpc rpc, @Nullable Path lockFile) {
        this.rpc = rpc;
        this.lockFile = new LockNotes(lockFile);
    }

    /** Sets the listener that {@link #tryLock} calls before it locks anything. */
    void announceTo(Consumer<List<TxOutPoint>> newListener) {
        listener = newListener;
    }

    void lock(List<TxOutPoint> coins) {
        Set<TxOutPoint> locked = new HashSet<>(rpc.locked());
        lockedByPool.addAll(coins);
        List<TxOutPoint> toLock = new ArrayList<>(coins);
        toLock.removeAll(locked);
        if (!rpc.capabilities().testsMempoolAccept()) {
            lockUnspent(toLock);
            coins.stream()
                    .filter(locked::contains)
                    .filter(rpc::isSpent)
                    // An older daemon would keep spent UTXOs locked forever.
                    .forEach(coin -> trySetLock(true, List.of(coin)));
            return;
        }
        if (!toLock.isEmpty() && !trySetLock(false, toLock)) {
            // One spent UTXO fails the whole call, so lock them individually.
            toLock.forEach(coin -> trySetLock(false, List.of(coin)));
        }
    }

    /**
     * Locks all of these UTXOs or none. If two programs want the same one, the daemon decides which comes first.
     *
     * @return false if one of them is already locked or spent
     */
    boolean tryLock(List<TxOutPoint> coins) {
        if (coins.isEmpty()) {
            return true;
        }
        listener.accept(coins);
        lockFile.write(coins);
        if (tryLockAll(coins)) {
            lockedByPool.addAll(coins);
            return true;
        }
        lockFile.clear();
        return false;
    }

    private boolean tryLockAll(List<TxOutPoint> coins) {
        if (!rpc.capabilities().testsMempoolAccept()) {
            return tryLockLegacy(coins);
        }
        try {
            rpc.lockOnce(coins);
            return true;
        } catch (RpcException e) {
            String message = e.nodeMessage();
            if (e.code() == RpcException.BAD_PARAMETER
                    && (message.contains(LOCKED_MESSAGE) || message.contains(SPENT_MESSAGE))) {
                return false;
            }
            throw e;
        }
    }

    /**
     * Locks the UTXOs on an older daemon. Two programs can both lock a UTXO here; the second transaction is then
     * rejected on broadcast.
     */
    private boolean tryLockLegacy(List<TxOutPoint> coins) {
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
        List<TxOutPoint> toLock =
                coins.stream().filter(coin -> !rpc.isSpent(coin)).toList();
        if (!toLock.isEmpty()) {
            rpc.lockUnspent(false, toLock);
        }
    }

    /** Returns the unspent UTXOs that another program has locked. */
    Set<TxOutPoint> lockedByOthers() {
        Set<TxOutPoint> locked = new HashSet<>(rpc.locked());
        lockedByPool.retainAll(locked);
        locked.removeAll(lockedByPool);
        if (!rpc.capabilities().testsMempoolAccept()) {
            locked.removeIf(rpc::isSpent);
        }
        return locked;
    }

    /** Unlocks the UTXOs. If this fails, the next {@link #unlockLeftovers} retries. */
    void unlock(List<TxOutPoint> coins) {
        unlockLater(coins);
        unlockLeftovers();
    }

    /** Queues these UTXOs for the next {@link #unlockLeftovers}. Makes no RPC call. */
    void unlockLater(List<TxOutPoint> coins) {
        coins.forEach(lockedByPool::remove); // any later lock on them is another program's
        toUnlock.addAll(coins);
    }

    /** Unlocks the UTXOs that a failed call, or a previous process that was killed, left locked. */
    void unlockLeftovers() {
        toUnlock.addAll(lockFile.takeLeftovers());
        if (toUnlock.isEmpty()) {
            return;
        }
        toUnlock.retainAll(new HashSet<>(rpc.locked()));
        toUnlock.forEach(coin -> trySetLock(true, List.of(coin)));
        toUnlock.clear();
        lockFile.clear();
    }

    /**
     * Locks or unlocks all of these UTXOs or none.
     *
     * @return false if one of them is spent, already in that state, or belongs to another wallet
     */
    private boolean trySetLock(boolean unlock, List<TxOutPoint> coins) {
        return WalletRpc.emptyOnError(RpcException.BAD_PARAMETER, () -> rpc.lockUnspent(unlock, coins))
                .isPresent();
    }
}
