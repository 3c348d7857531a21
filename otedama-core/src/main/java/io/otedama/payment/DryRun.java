package io.otedama.payment;

import io.otedama.chain.Hash256;
import io.otedama.payment.context.LedgerCopy;
import io.otedama.payment.context.PaymentContext;
import io.otedama.payment.repair.OperatorDecisions;
import io.otedama.payment.repair.SendsNotInJournal;
import io.otedama.recovery.frozen.payment.Charges;
import io.otedama.spi.WalletSend;
import java.util.List;

/**
 * Previews one operator command by running the command's own code on a {@link LedgerCopy} and a read-only wallet.
 * The preview therefore cannot differ from the command, and is rejected for the same reasons. Confined to the payment
 * thread.
 */
final class DryRun implements AutoCloseable {
    private final LedgerCopy copy;
    private final PaymentSettlement settlement;
    private final OperatorDecisions decisions;

    DryRun(PaymentContext live, PaymentPolicy policy, SendsNotInJournal liveSends) {
        this.copy = live.ledger().copy();
        // A booking on a copy needs no rehearsal.
        PayoutParts parts = PayoutParts.of(live.on(copy), policy, (send, charges) -> {});
        this.settlement = parts.settlement();
        this.decisions = parts.decisions();
        parts.sends().continueFrom(liveSends);
    }

    BookingPreview book(List<Hash256> txids, List<Charge> charges) {
        DryRunReport report = new DryRunReport(copy);
        List<Hash256> selected = txids.isEmpty() ? decisions.waiting() : txids;
        decisions.book(txids, Charge.stated(charges));
        return new BookingPreview(report.finish(selected), report.hasBegunDeprecatedRestore());
    }

    /** Throws if the booking of this transaction would be rejected. */
    void rehearseBooking(WalletSend send, Charges charges) {
        decisions.bookChecked(send, charges);
    }

    BalancePreview cancel(long paymentId) {
        DryRunReport report = new DryRunReport(copy);
        settlement.rejectCancelOfLivePayment(paymentId);
        decisions.cancel(paymentId);
        return report.finish(List.of());
    }

    FeeBumpPreview bumpFee(long paymentId) {
        return settlement.previewFeeBump(paymentId);
    }

    @Override
    public void close() {
        copy.close();
    }
}
