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
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** Collects the query store's rows for payments that changed since the last batch. Not thread-safe. */
public final class PaymentRows {
    private final Accounting accounting;
    private final PaymentIntentRecord intent = new PaymentIntentRecord();
    private final PaymentStatusRecord status = new PaymentStatusRecord();
    private final Map<Long, StoredPayment> rows = new TreeMap<>();
    private final Map<Long, Long> cancellations = new TreeMap<>();

    public PaymentRows(Accounting accounting) {
        this.accounting = accounting;
    }

    /** Applies a payment record to the ledger and collects the changed rows. */
    public void apply(RecordView record) {
        // Look it up first, because the ledger drops a payment once it has ended.
        Payment before = accounting.payments().find(paymentId(record));
        accounting.apply(record);
        collect(record, id -> before);
    }

    private long paymentId(RecordView record) {
        return record.type() == RecordType.PAYMENT_INTENT
                ? ((PaymentIntentRecord) intent.wrap(record)).paymentId()
                : ((PaymentStatusRecord) status.wrap(record)).paymentId();
    }

    /**
     * Collects the rows that a payment record has just changed in the ledger.
     *
     * @param openBefore returns the payment with an id as it was before the record; null if it was not open
     */
    public void collect(RecordView record, LongFunction<@Nullable Payment> openBefore) {
        long id = paymentId(record);
        Payment current = accounting.payments().find(id);
        if (record.type() == RecordType.PAYMENT_INTENT) {
            if (!accounting.isRefused(record.sequence())) { // A rejected payment was never sent.
                Objects.requireNonNull(current, "the ledger does not contain the payment that was just created");
                add(current, current.status() == null ? Status.INTENDED : Status.of(current.status()), intent.txid());
            }
            return;
        }
        Payment before = openBefore.apply(id);
        Payment payment = before == null ? current : before;
        if (payment != null) {
            add(payment, Status.of(status.status()), status.txid());
            if (status.status() == PaymentStatusRecord.Status.CANCELLED) {
                cancellations.put(id, accounting.payments().lastId());
            }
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

    /** See {@link io.otedama.spi.StoreBatch#cancellations()}. */
    public Map<Long, Long> cancellations() {
        return Map.copyOf(cancellations);
    }

    public void clear() {
        cancellations.clear();
        rows.clear();
    }
}
