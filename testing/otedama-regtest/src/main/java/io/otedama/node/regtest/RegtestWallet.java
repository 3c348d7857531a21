package io.otedama.node.regtest;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.otedama.chain.Address;
import io.otedama.chain.Hash256;
import io.otedama.internal.RecentMap;
import io.otedama.node.regtest.rpc.RpcError;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The regtest chain's single wallet. It uses hash locks instead of keys and reads its UTXOs directly from the chain's
 * set. Output locks are not persisted, as in a daemon, and neither are labels. Guarded by the chain's lock.
 */
final class RegtestWallet {
    /** The maximum number of locked outputs, and of sent transactions and labels that the wallet remembers. */
    static final int MAX_REMEMBERED = 10_000;

    private final ChainState state;

    private final Set<OutPoint> locked = new LinkedHashSet<>();

    private final Map<OutPoint, Coin> owned;
    private final Map<Hash256, RegtestTransaction> sent = RecentMap.byAge(MAX_REMEMBERED);

    private final Map<String, String> labels = RecentMap.byAge(MAX_REMEMBERED);

    private final WalletLock walletLock;

    RegtestWallet(ChainState state, WalletLock walletLock) {
        this.state = state;
        this.walletLock = walletLock;
        this.owned = state.coins().ownedBy(this::owns);
    }

    /** Returns the live set of locked outputs. Add to it only through {@link #lock}. */
    Set<OutPoint> locked() {
        return locked;
    }

    /** Returns the encryption lock, which controls whether the keys may be used. */
    WalletLock walletLock() {
        return walletLock;
    }

    /** A UTXO of the wallet. */
    record Spendable(OutPoint outPoint, Coin coin, int confirmations) {}

    String newAddress() {
        return address(state.newKey().outputScript());
    }

    /** Returns the address of a script; empty if it has none. */
    String address(byte[] script) {
        return Address.ofScript(script, state.consensus().network())
                .map(Address::toString)
                .orElse("");
    }

    void setLabel(byte[] script, String label) {
        labels.put(address(script), label);
    }

    Optional<String> label(byte[] script) {
        return Optional.ofNullable(labels.get(address(script)));
    }

    /**
     * Adds {@code ismine} to an RPC response only if it is true. Applications test their pools with arbitrary addresses,
     * and an explicit false would degrade such a pool's health.
     */
    void addOwnership(ObjectNode out, byte[] script) {
        if (owns(script)) {
            out.put("ismine", true);
        }
    }

    boolean owns(byte[] script) {
        return state.walletLocks().find(script) != null;
    }

    /** Returns the input with the data that unlocks the wallet's output; null if the output belongs to someone else. */
    @Nullable
    TxInput sign(TxInput input, byte[] outputScript) {
        HashLock lock = state.walletLocks().find(outputScript);
        return lock == null ? null : lock.unlock(input);
    }

    /** Returns the mature UTXOs that no mempool transaction spends, including locked ones. */
    List<Spendable> coins() {
        int nextHeight = state.tip().height() + 1;
        List<Spendable> coins = new ArrayList<>();
        owned.forEach((outPoint, coin) -> {
            if (state.consensus().isMature(coin, nextHeight) && !state.mempool().isSpent(outPoint)) {
                coins.add(new Spendable(outPoint, coin, nextHeight - coin.height()));
            }
        });
        return coins;
    }

    /** Returns the unlocked, unspent change of the wallet's own transactions in the mempool. */
    List<Spendable> pendingChange() {
        List<Spendable> change = new ArrayList<>();
        for (MempoolEntry entry : state.mempool().entries()) {
            List<TxOutput> outputs = entry.transaction().outputs();
            for (int i = 0; i < outputs.size(); i++) {
                OutPoint outPoint = new OutPoint(entry.txid(), i);
                Coin coin = state.mempool().find(outPoint);
                if (coin != null
                        && owns(coin.script())
                        && !locked.contains(outPoint)
                        && !spentOutputs(entry.transaction()).isEmpty()) {
                    change.add(new Spendable(outPoint, coin, 0));
                }
            }
        }
        return change;
    }

    /** Returns the total value of the coinbase outputs that cannot be spent yet. */
    long immatureBalance() {
        int nextHeight = state.tip().height() + 1;
        return owned.values().stream()
                .filter(coin -> !state.consensus().isMature(coin, nextHeight))
                .mapToLong(Coin::value)
                .sum();
    }

    /** Returns {@link #coins()} without the locked ones. */
    List<Spendable> unlocked() {
        return coins().stream()
                .filter(coin -> !locked.contains(coin.outPoint()))
                .toList();
    }

    /**
     * Locks an output.
     *
     * @throws RpcError if too many are locked
     */
    void lock(OutPoint outPoint) {
        if (locked.size() >= MAX_REMEMBERED) {
            throw new RpcError(RpcError.WALLET, "the wallet has locked " + MAX_REMEMBERED + " outputs already");
        }
        locked.add(outPoint);
    }

    /** Keeps a transaction that was sent, so that it is known even after a reorganisation has dropped it. */
    void remember(RegtestTransaction transaction) {
        sent.put(transaction.txid(), transaction);
        if (!state.consensus().isLegacy()) {
            transaction.inputs().forEach(input -> locked.remove(input.previous()));
        }
    }

    /**
     * Finds a transaction in the best chain or the mempool, among the wallet's sends, or among orphaned coinbases; null
     * if there is none.
     */
    @Nullable
    FoundTransaction find(Hash256 txid) {
        FoundTransaction mined = state.best().transactions.get(txid);
        if (mined != null) {
            return mined;
        }
        MempoolEntry mempoolEntry = state.mempool().find(txid);
        RegtestTransaction transaction = mempoolEntry == null ? sent.get(txid) : mempoolEntry.transaction();
        if (transaction == null) {
            transaction = state.best().orphaned.get(txid);
        }
        return transaction == null ? null : new FoundTransaction(transaction, null, 0);
    }

    /** Returns a new set of the transactions that {@link #find} knows, and that are not in the best chain. */
    Set<Hash256> knownOutsideBlocks() {
        Set<Hash256> txids = new HashSet<>(sent.keySet());
        txids.addAll(state.best().orphaned.keySet());
        state.mempool().entries().forEach(entry -> txids.add(entry.txid()));
        txids.removeIf(state.best().transactions::containsKey);
        return txids;
    }

    /** Returns the mined or mempool transactions that spend an input of this one, the mined ones first. */
    List<FoundTransaction> conflictsOf(RegtestTransaction transaction) {
        Map<Hash256, FoundTransaction> conflicts = new LinkedHashMap<>();
        for (TxInput input : transaction.inputs()) {
            FoundTransaction mined = state.best().spenders.get(input.previous());
            if (mined != null) {
                conflicts.putIfAbsent(mined.transaction().txid(), mined);
            }
        }
        for (MempoolEntry mempoolEntry : state.mempool().conflicts(transaction)) {
            RegtestTransaction other = mempoolEntry.transaction();
            conflicts.putIfAbsent(other.txid(), new FoundTransaction(other, null, 0));
        }
        conflicts.remove(transaction.txid());
        return List.copyOf(conflicts.values());
    }

    /** Returns the outputs of a transaction that pay this wallet. */
    List<TxOutput> receivedOutputs(RegtestTransaction transaction) {
        return transaction.outputs().stream()
                .filter(output -> owns(output.script()))
                .toList();
    }

    /** Returns this wallet's outputs that a transaction spends, omitting any whose parent transaction is unknown. */
    List<TxOutput> spentOutputs(RegtestTransaction transaction) {
        List<TxOutput> walletOutputs = new ArrayList<>();
        for (TxInput input : transaction.inputs()) {
            FoundTransaction parent = find(input.previous().txid());
            TxOutput output = parent == null
                    ? null
                    : parent.transaction().output(input.previous().index());
            if (output != null && owns(output.script())) {
                walletOutputs.add(output);
            }
        }
        return walletOutputs;
    }
}
