package io.otedama.simulation.family;

import io.otedama.chain.Hash256;
import io.otedama.spi.PaymentOutput;
import io.otedama.spi.TxOutPoint;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * A transaction, as far as it concerns the pool. It has at most one output for the pool's wallet, at index 0.
 *
 * @param text its serialisation
 * @param inputs the outputs of the pool's wallet that it spends; empty for other people's transactions
 * @param payees the outputs for anybody else
 * @param toWallet a block reward, a deposit or the change
 * @param anchor a block without which it is invalid, as a Monero transaction is without its decoys
 */
record Transaction(
        String text, List<TxOutPoint> inputs, List<PaymentOutput> payees, long toWallet, long fee, Hash256 anchor) {

    /** Returns a transaction that spends none of the pool's money. */
    static Transaction fromOutside(String text, List<PaymentOutput> payees, long toWallet) {
        return new Transaction(text, List.of(), payees, toWallet, 0, SimulatedFamily.NETWORK.genesis());
    }

    static String addressOf(byte[] payee) {
        return new String(payee, StandardCharsets.US_ASCII);
    }

    Hash256 id() {
        return SimulatedFamily.hash(text);
    }

    byte[] raw() {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    /** Returns the payees' amounts and the fee. */
    long cost() {
        return fee + payees.stream().mapToLong(PaymentOutput::amount).sum();
    }

    boolean isFromWallet() {
        return !inputs.isEmpty();
    }
}
