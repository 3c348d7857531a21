package io.otedama.payment;

import io.otedama.ledger.PaymentBook.Payment;
import io.otedama.spi.TxOutPoint;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The UTXOs of cancelled payments, which the next payment spends first. Other nodes, or a restored wallet, may still
 * have the cancelled transaction and broadcast it. Once the next payment spends the same UTXOs, at most one of the two
 * can confirm. Confined to the payment thread.
 */
final class CancelledInputs {
    private final PaymentLedger ledger;
    private final Set<TxOutPoint> inputs = new HashSet<>();
    private boolean isJournalRead;

    CancelledInputs(PaymentLedger ledger) {
        this.ledger = ledger;
    }

    void add(Payment cancelled) {
        inputs.addAll(PaymentTransactions.inputs(List.of(cancelled)));
    }

    /** Some of these may have been spent already; the wallet skips them. The first call reads the end of the journal. */
    Set<TxOutPoint> get() {
        if (!isJournalRead) {
            inputs.addAll(ledger.inputsCancelledSinceLastPayment());
            isJournalRead = true;
        }
        return Set.copyOf(inputs);
    }

    /** A new payment in the journal spends these. */
    void spent(List<TxOutPoint> spent) {
        spent.forEach(inputs::remove);
    }
}
