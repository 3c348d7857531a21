package io.otedama.payment;

import io.otedama.accounting.Accounting;
import io.otedama.annotation.Internal;
import io.otedama.ledger.PaymentBook.Payment;
import io.otedama.payment.context.PaymentContext;
import io.otedama.payment.context.PaymentTransactions;
import io.otedama.spi.PaymentIntentRecord.Output;
import io.otedama.spi.PaymentOutput;
import io.otedama.spi.TransactionState;
import io.otedama.spi.Wallet;
import io.otedama.spi.WalletReceipt;
import java.util.List;
import java.util.Optional;

/** Computes the funds that back the miners' balances. */
@Internal
public final class WalletFunds {
    private WalletFunds() {}

    static long of(PaymentContext context) {
        return of(context.wallet(), context.ledger().open());
    }

    /**
     * Returns the wallet's {@link Wallet#funds funds}, plus the change of payments that are waiting to be broadcast.
     * The wallet counts neither their inputs nor their change.
     *
     * @param open the open payments
     */
    static long of(Wallet wallet, List<Payment> open) {
        List<Payment> waiting = awaitingBroadcast(wallet, open);
        if (!waiting.isEmpty()) {
            // A daemon that has restarted since the last round has lost its locks, and would count these inputs.
            wallet.lock(List.copyOf(PaymentTransactions.inputs(waiting)));
        }
        return wallet.funds() + change(wallet, waiting);
    }

    /**
     * Returns the same funds as {@link #of(Wallet, List)} for a stopped pool, which must lock nothing.
     *
     * @throws io.otedama.error.WalletException if a payment awaits broadcast and the wallet cannot leave out its inputs
     */
    public static long ofStoppedPool(Wallet wallet, List<Payment> open) {
        List<Payment> waiting = awaitingBroadcast(wallet, open);
        return waiting.isEmpty()
                ? wallet.funds()
                : wallet.fundsWithout(PaymentTransactions.inputs(waiting)) + change(wallet, waiting);
    }

    /** Returns whether an open payment can no longer confirm. The funds then tell nothing about what has left the wallet. */
    public static boolean hasConflict(Wallet wallet, List<Payment> open) {
        return open.stream()
                .filter(payment -> !payment.isByHand())
                .anyMatch(payment -> allVersionsAre(TransactionState.Status.CONFLICTED, wallet, payment));
    }

    /** Returns whether a receipt of an earnings account has yet to be booked. */
    @SuppressWarnings("exports") // for Otedama's own modules, to which that package is exported
    public static boolean isUnbookedEarning(Accounting accounting, WalletReceipt receipt) {
        return UpstreamReceipts.isNew(accounting, receipt);
    }

    private static long change(Wallet wallet, List<Payment> waiting) {
        return waiting.stream()
                .mapToLong(payment -> recordedChange(wallet, payment).orElseGet(() -> preparedChange(wallet, payment)))
                .sum();
    }

    private static List<Payment> awaitingBroadcast(Wallet wallet, List<Payment> open) {
        return open.stream()
                .filter(payment ->
                        !payment.isByHand() && allVersionsAre(TransactionState.Status.UNKNOWN, wallet, payment))
                .toList();
    }

    private static boolean allVersionsAre(TransactionState.Status status, Wallet wallet, Payment payment) {
        return payment.transactions().stream()
                .map(version -> wallet.state(version.txid(), PaymentTransactions.inputs(version)))
                .allMatch(state -> state.status() == status);
    }

    /** The change of the newest version that the wallet knows; empty if there is none or the chain hides change. */
    private static Optional<Long> recordedChange(Wallet wallet, Payment payment) {
        return payment.transactions().stream()
                .flatMap(version -> wallet.find(version.txid()).stream())
                .reduce((older, newer) -> newer)
                .map(known -> total(known.outputs()) - total(wallet.sentBy(known.txid())))
                .filter(change -> change > 0);
    }

    /** The change of the newest version in the journal; 0 if the wallet cannot tell. */
    private static long preparedChange(Wallet wallet, Payment payment) {
        long sent = payment.outputs().stream().mapToLong(Output::sent).sum();
        return wallet.totalOutput(payment.newest().raw()).orElse(sent) - sent;
    }

    private static long total(List<PaymentOutput> outputs) {
        return outputs.stream().mapToLong(PaymentOutput::amount).sum();
    }
}
