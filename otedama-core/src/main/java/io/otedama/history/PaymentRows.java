package io.otedama.history;

import io.otedama.accounting.Accounting;
import io.otedama.chain.Hash256;
import io.otedama.ledger.PaymentBook.Payment;
import io.otedama.ledger.PaymentBook.Transaction;
import io.otedama.spi.PaymentIntentRecord;
import io.otedama.spi.PaymentStatusRecord;
import io.otedama.spi.RecordType;
import io.otedama.spi.RecordView;
import io.otedama.spi.StoredPayment;
import io.otedama.spi.StoredPayment.Output;
import io.otedama.spi.StoredPayment.Status;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** Collects the query store's rows for payments that changed since the last batch. Not thread-safe. */
public final class PaymentRows {
    private final Accounting accounting;
    private final PaymentIntentRecord intent = new PaymentIntentRecord();
    private final PaymentStatusRecord status = new PaymentStatusRecord();
    private final Map<Long, StoredPayment> rows = new TreeMap<>();

    public PaymentRows(Accounting accounting) {
        this.accounting = accounting;
    }

    /** Applies a payment record to the ledger and collects the changed rows. */
    public void apply(RecordView record) {
        if (record.type() == RecordType.PAYMENT_INTENT) {
            accounting.apply(record);
            if (accounting.isRefused(record.sequence())) {
                return; // A rejected payment was never sent.
            }
            intent.wrap(record);
            Payment payment = Objects.requireNonNull(
                    accounting.payments().find(intent.paymentId()),
                    "the ledger does not contain the payment that was just created");
            add(payment, payment.status() == null ? Status.INTENDED : Status.of(payment.status()), intent.txid());
            return;
        }
        status.wrap(record);
        // Look it up first, because the ledger drops a payment once it has ended.
        Payment before = accounting.payments().find(status.paymentId());
        accounting.apply(record);
        Payment payment = before == null ? accounting.payments().find(status.paymentId()) : before;
        if (payment != null) {
            add(payment, Status.of(status.status()), status.txid());
        }
    }

    private void add(Payment payment, Status newStatus, Hash256 txid) {
        List<Transaction> all = payment.transactions();
        Transaction transaction =
                all.stream().filter(t -> t.txid().equals(txid)).findFirst().orElse(all.get(all.size() - 1));
        rows.put(
                payment.id(),
                new StoredPayment(
                        payment.id(),
                        payment.sinceMillis(),
                        newStatus,
                        transaction.txid(),
                        transaction.fee(),
                        outputs(payment)));
    }

    /** Returns one output per owning account, because two payees may have been merged since the payment. */
    private List<Output> outputs(Payment payment) {
        Map<String, Output> outputs = new LinkedHashMap<>();
        payment.outputs().forEach(o -> {
            String owner = accounting.accounts().name(accounting.ledger().owner(o.account()));
            outputs.merge(
                    owner,
                    new Output(owner, o.debited(), o.sent()),
                    (a, b) -> new Output(owner, a.debited() + b.debited(), a.sent() + b.sent()));
        });
        return List.copyOf(outputs.values());
    }

    public List<StoredPayment> rows() {
        return List.copyOf(rows.values());
    }

    public void clear() {
        rows.clear();
    }
}
