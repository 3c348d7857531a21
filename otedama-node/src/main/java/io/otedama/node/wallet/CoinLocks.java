package io.otedama.node.wallet;

import io.otedama.chain.Hash256;
import io.otedama.error.WalletException;
import io.otedama.error.WalletException.Reason;
import io.otedama.node.rpc.RpcException;
import io.otedama.spi.TxOutPoint;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Locks and unlocks coins so that it may be repeated. The daemon itself refuses what is done already; an older one refuses
 * nothing, so it is asked before what is locked and what is spent.
 */
final class CoinLocks {
    private static final String SPENT = "expected unspent output";
    private static final String LOCKED = "already locked";

    private final WalletRpc rpc;
    private final LockNotes notes;

    /** Coins that we locked, and perhaps some that are spent by now. */
    private final Set<TxOutPoint> ours = new HashSet<>();

    CoinLocks(WalletRpc rpc, @Nullable Path notes) {
        this.rpc = rpc;
        this.notes = new LockNotes(notes);
    }

    void lock(List<TxOutPoint> coins) {
        Set<TxOutPoint> locked = new HashSet<>(rpc.locked());
        ours.addAll(coins);
        List<TxOutPoint> open = new ArrayList<>(coins);
        open.removeAll(locked);
        if (!rpc.abilities().judges()) {
            lockUnspent(open);
            coins.stream()
                    .filter(locked::contains)
                    .filter(rpc::isSpent)
                    .forEach(coin -> tryChange(true, List.of(coin))); // else they stay for ever
            return;
        }
        if (!open.isEmpty() && !tryChange(false, open)) {
            open.forEach(coin -> tryChange(false, List.of(coin))); // all or none was none: one of them is spent
        }
    }

    /**
     * Locks coins that nobody has locked, all or none. The daemon decides who comes first when two programs want one.
     *
     * @return false when one of them is locked or spent already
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
        if (!rpc.abilities().judges()) {
            return takeFree(coins);
        }
        try {
            rpc.lockUnspent(false, coins);
            return true;
        } catch (RpcException e) {
            String words = e.nodeMessage();
            if (e.code() == RpcException.BAD_PARAMETER && (words.contains(LOCKED) || words.contains(SPENT))) {
                return false;
            }
            throw e;
        }
    }

    /** Two programs that take a coin in the same moment both get it; then the second transaction is refused when it is sent. */
    private boolean takeFree(List<TxOutPoint> coins) {
        if (!Collections.disjoint(rpc.locked(), coins)) {
            return false;
        }
        rpc.lockUnspent(false, coins);
        if (coins.stream().noneMatch(rpc::isSpent)) { // from now on the wallet itself does not choose them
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

    /** Locked coins that are not ours, and not spent. */
    Set<TxOutPoint> others() {
        Set<TxOutPoint> locked = new HashSet<>(rpc.locked());
        ours.retainAll(locked);
        locked.removeAll(ours);
        if (!rpc.abilities().judges()) {
            locked.removeIf(rpc::isSpent);
        }
        return locked;
    }

    void unlock(List<TxOutPoint> coins) {
        coins.forEach(ours::remove); // whoever has them locked at the next look is another payer

        Set<TxOutPoint> locked = new HashSet<>(rpc.locked());
        for (TxOutPoint coin : coins) {
            if (locked.contains(coin)) {
                tryChange(true, List.of(coin));
            }
        }
        notes.clear();
    }

    /** Frees what an earlier process of ours had locked when it was killed. */
    void freeLeftovers() {
        List<TxOutPoint> left = notes.take();
        if (!left.isEmpty()) {
            unlock(left);
        }
    }

    /**
     * Locks or unlocks all or none.
     *
     * @return false when one of them needs neither: it is spent, was changed meanwhile, or is another wallet's
     */
    private boolean tryChange(boolean unlock, List<TxOutPoint> coins) {
        return WalletRpc.unless(RpcException.BAD_PARAMETER, () -> rpc.lockUnspent(unlock, coins))
                .isPresent();
    }

    /**
     * Coins that are locked for a payment in the making, in a file: the daemon keeps their locks when this process is killed, and the next
     * start in the same directory frees them. A copy of the file belongs to nobody: whoever locked them may still run.
     *
     * <pre>
     *   identity of the directory
     *   TXID INDEX
     *   …
     * </pre>
     */
    private static final class LockNotes {
        private final @Nullable Path file;
        private boolean isTaken;

        /**
         * @param file null: nothing is remembered
         */
        LockNotes(@Nullable Path file) {
            this.file = file;
        }

        /** Before they are locked. Those of an earlier payment are in the pool's journal by now. */
        void write(List<TxOutPoint> coins) {
            if (file == null) {
                return;
            }
            try {
                List<String> lines = new ArrayList<>(List.of(place(file)));
                coins.forEach(coin -> lines.add(coin.txid() + " " + Integer.toUnsignedString(coin.index())));
                Files.write(file, lines);
            } catch (IOException e) {
                throw new WalletException(
                        Reason.NOT_ASKED, "nothing was sent: " + file + " cannot be written, " + e.getMessage(), e);
            }
        }

        /** The file's directory: a copy has another one. */
        private static String place(Path file) throws IOException {
            Path directory = file.toAbsolutePath().resolveSibling("").toRealPath();
            return Files.readAttributes(directory, BasicFileAttributes.class).fileKey() + " " + directory;
        }

        /** They are free again, or never were ours. */
        void clear() {
            try {
                if (file != null) {
                    Files.deleteIfExists(file);
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        /** What an earlier process left; nothing from the second time on. */
        List<TxOutPoint> take() {
            List<TxOutPoint> left = new ArrayList<>();
            try {
                if (file == null || isTaken || !Files.exists(file)) {
                    return left;
                }
                List<String> lines = Files.readAllLines(file);
                if (!lines.isEmpty() && lines.get(0).equals(place(file))) {
                    for (String line : lines.subList(1, lines.size())) {
                        String[] words = line.split(" ", 2);
                        left.add(new TxOutPoint(Hash256.ofDisplay(words[0]), Integer.parseUnsignedInt(words[1])));
                    }
                }
                return left;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
                return left; // it was cut by a power failure, which has ended the daemon's locks too
            } finally {
                isTaken = true;
            }
        }
    }
}
