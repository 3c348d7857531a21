package io.otedama.recovery.frozen.payment;

import io.otedama.accounting.MinerScripts;
import io.otedama.chain.Address;
import io.otedama.spi.OverpaymentRecord.Timing;
import io.otedama.spi.PaymentIntentRecord.Output;
import io.otedama.spi.PaymentOutput;
import io.otedama.spi.Wallet.Origin;
import io.otedama.spi.WalletSend;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;

/**
 * Journals what a wallet transaction paid beyond the ledger's balances, before that transaction is recorded as a
 * payment. The ledger then offsets credits that the transaction may already have paid. Confined to the payment thread.
 */
final class OverpaymentRecorder {
    private final PayoutAccess payouts;

    OverpaymentRecorder(PayoutAccess payouts) {
        this.payouts = payouts;
    }

    /**
     * Returns an upper bound on the chain's height when the transaction was made. Only upstream payments are compared
     * with it, so it is 0 for an unconfirmed transaction if there are none.
     */
    int chainHeight(WalletSend send) {
        if (send.height() > 0) {
            return send.height() - 1;
        }
        return payouts.upstreamReceipts().stream()
                .mapToInt(receipt -> receipt.height() + receipt.confirmations() - 1)
                .max()
                .orElse(0);
    }

    /**
     * Opens an account for each payee that has none, such as a miner who joined after the backup.
     *
     * @param isPayee selects the outputs that count
     */
    void openAccounts(WalletSend send, Timing timing, BiPredicate<MinerScripts, PaymentOutput> isPayee) {
        MinerScripts miners = payouts.minerScripts();
        Map<String, Long> unknown = new LinkedHashMap<>();
        send.outputs().stream()
                .filter(output ->
                        output.amount() > 0 && miners.accounts(output).isEmpty() && isPayee.test(miners, output))
                .flatMap(output -> Address.ofScript(output.script(), payouts.network()).stream())
                .forEach(address -> unknown.put(address.canonical(), 0L));
        write(send, timing, unknown);
    }

    /**
     * Journals an overpayment.
     *
     * @param excess base units by account, including the payee's share of the fee
     */
    void record(WalletSend send, Timing timing, Map<Integer, Long> excess, MinerScripts miners) {
        Map<String, Long> byName = new LinkedHashMap<>();
        excess.forEach((account, amount) -> byName.put(miners.name(account), amount));
        write(send, timing, byName);
    }

    /**
     * Returns whether the transaction shows this ledger to be an old copy. One that the operator made, or that this
     * journal's pool has witnessed, has other explanations.
     */
    boolean showsOldCopy(WalletSend send, LaterEarnings laterEarnings) {
        return payouts.isUnreconciled()
                || (!laterEarnings.isWitnessed(send) && payouts.origin(send.txid()) != Origin.OTHER);
    }

    /** Journals that the ledger lacks this payment. */
    void noteLostPayment(
            WalletSend send, LaterEarnings laterEarnings, List<Output> outputs, Map<Integer, Long> excess) {
        if (!outputs.isEmpty()) {
            long lastActivityMillis = laterEarnings.timing(send).completeUntilMillis();
            payouts.recordLostPayment(
                    send.txid(),
                    lastActivityMillis == 0 ? send.epochMillis() : lastActivityMillis,
                    outputs.stream().mapToLong(Output::sent).sum(),
                    excess.values().stream().reduce(0L, Math::addExact));
        }
    }

    private void write(WalletSend send, Timing timing, Map<String, Long> amounts) {
        if (!amounts.isEmpty()) {
            payouts.recordOverpayment(send.txid(), timing, amounts);
        }
    }
}
