package io.otedama.node.regtest;

import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The UTXO set of the best chain, indexed by owner. Changes are recorded as undo data, so that a block can be
 * disconnected. Guarded by the chain's lock.
 */
final class CoinSet implements TransactionRules.CoinView {
    /** An undo entry: a UTXO that was added or removed. */
    record Change(OutPoint outPoint, Coin coin, boolean added) {}

    private final Map<OutPoint, Coin> coins = new HashMap<>();
    /** The UTXOs of each owner, keyed by the predicate that recognises the owner's output scripts. */
    private final Map<Predicate<byte[]>, Map<OutPoint, Coin>> utxosByOwner = new HashMap<>();

    @Override
    public @Nullable Coin find(OutPoint outPoint) {
        return coins.get(outPoint);
    }

    /** Returns a live view of one owner's UTXOs, oldest first. Call it before the owner has any. */
    Map<OutPoint, Coin> ownedBy(Predicate<byte[]> ownsScript) {
        return Collections.unmodifiableMap(utxosByOwner.computeIfAbsent(ownsScript, key -> new LinkedHashMap<>()));
    }

    /** Spends the inputs (unless it is a coinbase) and adds the outputs, recording both in {@code undoLog}. */
    void apply(RegtestTransaction transaction, int height, List<Change> undoLog) {
        if (!transaction.isCoinbase()) {
            for (TxInput input : transaction.inputs()) {
                undoLog.add(new Change(input.previous(), Objects.requireNonNull(remove(input.previous())), false));
            }
        }
        for (int i = 0; i < transaction.outputs().size(); i++) {
            TxOutput output = transaction.outputs().get(i);
            if (!Scripts.isUnspendable(output.script())) {
                OutPoint outPoint = new OutPoint(transaction.txid(), i);
                Coin coin = new Coin(output.value(), output.script(), height, transaction.isCoinbase());
                put(outPoint, coin);
                undoLog.add(new Change(outPoint, coin, true));
            }
        }
    }

    /** Reverts the changes in reverse order. */
    void undo(List<Change> undoLog) {
        for (int i = undoLog.size() - 1; i >= 0; i--) {
            Change change = undoLog.get(i);
            if (change.added()) {
                remove(change.outPoint());
            } else {
                put(change.outPoint(), change.coin());
            }
        }
    }

    int size() {
        return coins.size();
    }

    /** Adds a UTXO. The faucet also uses this to create its initial UTXOs without a block. */
    void put(OutPoint outPoint, Coin coin) {
        coins.put(outPoint, coin);
        utxosByOwner.forEach((owns, ownerUtxos) -> {
            if (owns.test(coin.script())) {
                ownerUtxos.put(outPoint, coin);
            }
        });
    }

    private @Nullable Coin remove(OutPoint outPoint) {
        utxosByOwner.values().forEach(ownerUtxos -> ownerUtxos.remove(outPoint));
        return coins.remove(outPoint);
    }
}
