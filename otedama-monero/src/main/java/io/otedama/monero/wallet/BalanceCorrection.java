package io.otedama.monero.wallet;

import io.otedama.chain.Hash256;
import io.otedama.error.WalletException;
import io.otedama.error.WalletException.Reason;
import io.otedama.internal.WalletBehindException;
import io.otedama.monero.wallet.Daemon.Transaction;
import io.otedama.monero.wallet.WalletRpc.Output;
import io.otedama.monero.wallet.WalletRpc.Unconfirmed;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Corrects the wallet's balance for unconfirmed transactions. After a crash or a reorganisation, the wallet can overlook that one of
 * its own has spent an output, lose an output that one has spent, and take change for an incoming payment. The chain hides
 * amounts, so only what the pool has recorded of its payments can correct that.
 */
final class BalanceCorrection {
    private final WalletRpc wallet;
    private final Daemons daemons;
    private final Unconfirmed unconfirmed;

    private BalanceCorrection(WalletRpc wallet, Daemons daemons) {
        this.wallet = wallet;
        this.daemons = daemons;
        this.unconfirmed = wallet.unconfirmed();
    }

    /**
     * Returns the base units to add to the balance.
     *
     * @throws WalletException if the balance may be wrong by an unknown amount
     */
    static long of(WalletRpc wallet, Daemons daemons) {
        BalanceCorrection correction = new BalanceCorrection(wallet, daemons);
        return correction.overlookedSpends() - correction.forgottenInputs() - correction.unconfirmedReceipts();
    }

    /** Takes out the outputs that the wallet counts although the mempool spends them, and adds the change that it misses. */
    private long overlookedSpends() {
        List<Output> outputs = wallet.unspent();
        if (outputs.isEmpty()) {
            return 0;
        }
        Daemon daemon = daemons.select();
        Set<Hash256> spent =
                daemon.spent(outputs.stream().map(Output::keyImage).toList()).keySet();
        if (spent.isEmpty()) {
            return 0;
        }
        long correction = 0;
        for (Transaction spender : daemon.spenders(spent, daemon.mempool())) {
            Set<Hash256> keyImages = Set.copyOf(spender.keyImages());
            List<Output> inputs = outputs.stream()
                    .filter(output -> keyImages.contains(output.keyImage()))
                    .toList();
            correction += missedChange(spender.txid(), inputs)
                    - sum(inputs.stream().filter(input -> !input.frozen()).toList());
        }
        return correction;
    }

    private long missedChange(Hash256 txid, List<Output> inputs) {
        if (unconfirmed.relayed().contains(txid)) {
            return 0;
        }
        SignedPayment signed = SignedPayment.read(wallet, txid).orElseThrow(() -> unknown(txid));
        return unconfirmed.incoming().containsKey(txid) ? 0 : sum(inputs) - signed.cost();
    }

    /** The wallet keeps counting a transaction's change when it loses an input, such as earlier change, which then counts too. */
    private long forgottenInputs() {
        long amount = 0;
        for (Hash256 txid : unconfirmed.relayed()) {
            amount += forgottenInputs(txid);
        }
        for (Hash256 txid : unconfirmed.incoming().keySet()) {
            amount += isPayment(txid) && !unconfirmed.relayed().contains(txid) ? forgottenInputs(txid) : 0;
        }
        return amount;
    }

    private long forgottenInputs(Hash256 txid) {
        return InputAmounts.forgotten(wallet, txid).orElseGet(() -> {
            if (keyImages(txid)
                    .filter(inputs -> inputs.stream().allMatch(wallet::hasOutput))
                    .isEmpty()) {
                throw unknown(txid);
            }
            return 0L;
        });
    }

    private Optional<List<Hash256>> keyImages(Hash256 txid) {
        return SignedPayment.read(wallet, txid)
                .map(signed ->
                        signed.keyImages().stream().map(Hash256::ofDisplay).toList())
                .or(() -> daemons.select().transaction(txid).map(Transaction::keyImages));
    }

    /** The change of a manual transfer whose inputs the wallet has lost looks like any payment from others. */
    private long unconfirmedReceipts() {
        return unconfirmed.incoming().entrySet().stream()
                .filter(receipt -> !isPayment(receipt.getKey()))
                .mapToLong(receipt -> receipt.getValue())
                .sum();
    }

    private boolean isPayment(Hash256 txid) {
        return SignedPayment.read(wallet, txid).isPresent();
    }

    private static long sum(List<Output> outputs) {
        return outputs.stream().mapToLong(Output::amount).sum();
    }

    private static WalletException unknown(Hash256 txid) {
        return new WalletBehindException(
                Reason.NOT_ASKED,
                "the wallet's balance is unknown until its transaction " + txid
                        + " has confirmed or failed. If a reorganisation has made it invalid, run `flush_txpool " + txid
                        + "` in every monerod of the pool and of its wallet");
    }
}
