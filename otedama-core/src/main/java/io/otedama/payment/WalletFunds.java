package io.otedama.payment;

import io.otedama.annotation.Internal;
import io.otedama.ledger.PaymentBook.Payment;
import io.otedama.spi.PaymentOutput;
import io.otedama.spi.TransactionState;
import io.otedama.spi.Wallet;
import java.util.List;

/** Computes the funds that back the miners' balances. */
@Internal
public final class WalletFunds {
    private WalletFunds() {}

    /**
     * Returns the wallet's {@link Wallet#funds funds}, plus the change of payments that are waiting to be broadcast
     * again. The wallet counts neither their inputs nor their change.
     *
     * @param open the open payments, whose inputs are spent or locked in the wallet
     */
    static long of(Wallet wallet, List<Payment> open) {
        return wallet.funds()
                + open.stream()
                        .filter(payment -> !payment.isByHand() && awaitsBroadcast(wallet, payment))
                        .mapToLong(payment -> change(wallet, payment))
                        .sum();
    }

    /** Returns the funds of a stopped pool, which cannot lock the inputs of an abandoned payment again. */
    public static long ofStoppedPool(Wallet wallet, List<Payment> open) {
        return of(
                wallet,
                open.stream().filter(payment -> !isAbandoned(wallet, payment)).toList());
    }

    private static boolean isAbandoned(Wallet wallet, Payment payment) {
        return payment.transactions().stream().allMatch(version -> wallet.isAbandoned(version.txid()));
    }

    private static boolean awaitsBroadcast(Wallet wallet, Payment payment) {
        return payment.transactions().stream()
                .map(version -> wallet.state(version.txid(), PaymentTransactions.inputs(version)))
                .allMatch(state -> state.status() == TransactionState.Status.UNKNOWN);
    }

    /** The change of the newest version that the wallet knows; 0 if there is none, or the chain does not show change. */
    private static long change(Wallet wallet, Payment payment) {
        return payment.transactions().stream()
                .flatMap(version -> wallet.find(version.txid()).stream())
                .reduce((older, newer) -> newer)
                .map(known -> total(known.outputs()) - total(wallet.sentBy(known.txid())))
                .orElse(0L);
    }

    private static long total(List<PaymentOutput> outputs) {
        return outputs.stream().mapToLong(PaymentOutput::amount).sum();
    }
}
