package io.otedama.payment;

import io.otedama.chain.Hash256;
import io.otedama.payment.restore.Charges;
import io.otedama.spi.WalletSend;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Previews one operator command by running the command's own code on a {@link LedgerCopy} and a {@link ReadOnlyWallet}.
 * The preview therefore cannot differ from the command, and is rejected for the same reasons. Confined to the payment
 * thread.
 */
final class DryRun implements AutoCloseable {
    private final LedgerCopy copy;
    private final UnbookedTransactions sends;
    private final PaymentContext context;
    private final PaymentSettlement settlement;
    private final OperatorDecisions decisions;

    DryRun(PaymentContext live, UnbookedTransactions liveSends) {
        this.copy = live.ledger().copy();
        this.context = new PaymentContext(
                ReadOnlyWallet.of(live.wallet()), live.chain(), live.ledger().on(copy), live.policy());
        BroadcastCheck broadcastCheck = new BroadcastCheck(context);
        this.sends = broadcastCheck.sends();
        this.settlement = new PaymentSettlement(context, broadcastCheck);
        this.decisions = new OperatorDecisions(context, broadcastCheck, settlement);
        sends.continueFrom(liveSends);
    }

    BalancePreview book(List<Hash256> txids, List<Charge> charges) {
        BalanceComparison comparison = new BalanceComparison(copy);
        List<Hash256> selected = txids.isEmpty() ? waiting() : txids;
        decisions.book(txids, charges);
        return comparison.finish(selected);
    }

    /** Throws if the booking of this transaction would be rejected. */
    void rehearseBooking(WalletSend send, Charges charges) {
        decisions.bookChecked(send, charges);
    }

    private List<Hash256> waiting() {
        context.requireWalletSynced();
        Set<Hash256> txids = new LinkedHashSet<>();
        settlement.finalPayments().verify().forEach(discrepancy -> txids.add(discrepancy.txid()));
        sends.find().stream().map(WalletSend::txid).forEach(txids::add);
        return List.copyOf(txids);
    }

    BalancePreview cancel(long paymentId) {
        BalanceComparison comparison = new BalanceComparison(copy);
        settlement.rejectCancelOfLivePayment(paymentId);
        decisions.cancel(paymentId);
        return comparison.finish(List.of());
    }

    FeeBumpPreview bumpFee(long paymentId) {
        return settlement.previewFeeBump(paymentId);
    }

    @Override
    public void close() {
        copy.close();
    }
}
