package io.otedama.node.wallet;

import io.otedama.error.PaymentTooLargeException;
import io.otedama.error.WalletException;
import io.otedama.error.WalletException.Reason;
import io.otedama.node.wallet.WalletRpc.UnspentCoin;
import io.otedama.spi.TxOutPoint;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.LongFunction;

/**
 * Selects the UTXOs of one payment, largest first, to keep the number of inputs and the fee low. The daemon's own
 * selection is not used because Litecoin Core would add MWEB coins, and such a transaction cannot be identified from
 * its raw bytes. Not thread-safe.
 */
final class CoinSelection {
    /** More inputs would not fit in a standard transaction together with its outputs. */
    static final int MAX_INPUTS = 1_000;

    /** An upper bound on the size of an input of any common address type. */
    static final int INPUT_BYTES = 150;

    private final List<UnspentCoin> remaining;
    private final List<UnspentCoin> selected = new ArrayList<>();
    private final LongFunction<String> inCoins;
    private long value;

    /**
     * @param anchors like {@code spendFirst}, but ahead of those. A signer counts signatures once if their first input is the same
     * @param spendFirst UTXOs to select whether or not they are needed
     * @param inCoins formats base units for a message
     */
    CoinSelection(
            List<UnspentCoin> coins,
            Set<TxOutPoint> anchors,
            Set<TxOutPoint> spendFirst,
            LongFunction<String> inCoins) {
        this.inCoins = inCoins;
        remaining = new ArrayList<>(coins);
        remaining.sort(Comparator.comparing((UnspentCoin coin) -> !anchors.contains(coin.outPoint()))
                .thenComparing(coin -> !spendFirst.contains(coin.outPoint()))
                .thenComparing(Comparator.comparingLong(UnspentCoin::amount).reversed())
                .thenComparing(coin -> coin.outPoint().txid())
                .thenComparingInt(coin -> coin.outPoint().index()));
        while (!remaining.isEmpty()
                && selected.size() < MAX_INPUTS
                && (anchors.contains(remaining.get(0).outPoint())
                        || spendFirst.contains(remaining.get(0).outPoint()))) {
            selectNext();
        }
    }

    /**
     * Selects UTXOs until they cover the amount plus their own fee, or until none are left.
     *
     * @param unitsPerKilobyte the fee rate; 0 if the outputs pay the fee
     */
    void cover(long amount, long unitsPerKilobyte) {
        while (!remaining.isEmpty() && value < amount + selected.size() * (INPUT_BYTES * unitsPerKilobyte / 1_000)) {
            selectNext();
        }
        if (selected.isEmpty()) {
            selectNext();
        }
    }

    /**
     * Selects one more UTXO.
     *
     * @throws WalletException if none is left
     */
    void selectNext() {
        if (remaining.isEmpty()) {
            throw new WalletException(
                    Reason.INSUFFICIENT_FUNDS,
                    "insufficient funds: the wallet's confirmed, unlocked UTXOs total " + inCoins.apply(value)
                            + ", which does not cover the payment and its fee; fund the wallet");
        }
        if (selected.size() == MAX_INPUTS) {
            throw new PaymentTooLargeException(
                    "the payment needs more than " + MAX_INPUTS + " inputs; consolidate the wallet's UTXOs");
        }
        UnspentCoin coin = remaining.remove(0);
        selected.add(coin);
        value = Math.addExact(value, coin.amount());
    }

    List<TxOutPoint> inputs() {
        return selected.stream().map(UnspentCoin::outPoint).toList();
    }

    /** Returns the total of the selected UTXOs, in base units. */
    long value() {
        return value;
    }
}
