package io.otedama.ledger;

import io.otedama.annotation.Internal;
import io.otedama.chain.Hash256;
import io.otedama.spi.PaymentIntentRecord;
import io.otedama.spi.PaymentIntentRecord.Input;
import io.otedama.spi.PaymentIntentRecord.Output;
import io.otedama.spi.PaymentNoteRecord;
import io.otedama.spi.PaymentStatusRecord;
import io.otedama.spi.PaymentStatusRecord.Status;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Tracks pending payments and posts their effects to the ledger. Not thread-safe.
 *
 * <ul>
 *   <li>When a payment is created (its intent is journaled), each payee's amount moves from its payable balance to its
 *       paying balance.
 *   <li>When the payment is confirmed, the amount leaves the paying balance. What the payee was sent is added to its
 *       paid balance. The transaction fee, whether the payees or the pool bear it, is credited to the chain account.
 *   <li>When it is cancelled, the amount moves back from paying to payable.
 *   <li>When a confirmation is undone, the postings of the confirmation are reversed.
 * </ul>
 *
 * <p>Any other status record for a confirmed or cancelled payment changes nothing.
 */
@Internal
public final class PaymentBook {
    private final Ledger ledger;
    private final Map<Long, Payment> open = new LinkedHashMap<>();
    private final RefusedPayees refused = new RefusedPayees();
    private final FinishedPayments finished = new FinishedPayments();
    private final BooleanSupplier recalls;
    private final BooleanSupplier keepsHold;
    private volatile Optional<String> hold = Optional.empty();
    private long lastId;
    private long lastMillis;
    private long confirmed;

    /** Creates an instance that forgets payments once they are finished. */
    public PaymentBook(Ledger ledger) {
        this(ledger, () -> false);
    }

    /**
     * Creates an instance without payments.
     *
     * @param keepsFinishedPayments whether the accounting rules in force keep finished payments in the ledger state
     */
    public PaymentBook(Ledger ledger, BooleanSupplier keepsFinishedPayments) {
        this(ledger, keepsFinishedPayments, () -> false);
    }

    /**
     * Creates an instance without payments.
     *
     * @param keepsHold whether the accounting rules in force also keep the operator's {@link #hold}
     */
    public PaymentBook(Ledger ledger, BooleanSupplier keepsFinishedPayments, BooleanSupplier keepsHold) {
        this.ledger = ledger;
        this.recalls = keepsFinishedPayments;
        this.keepsHold = keepsHold;
    }

    /**
     * Applies the intent of a new payment or of a replacement transaction.
     *
     * @throws IllegalStateException if a replacement pays different outputs than the first version or shares no input
     *     with it
     */
    public void onIntent(PaymentIntentRecord record) {
        refused.onIntent(record);
        Payment payment = Payment.of(record);
        Payment existing = open.get(payment.id);
        if (existing != null) {
            open.put(payment.id, existing.replacedBy(payment));
            return;
        }
        if (payment.id <= lastId) {
            throw new IllegalStateException(
                    "payment " + payment.id + " is already finished, so its id cannot be reused");
        }
        lastId = payment.id;
        lastMillis = payment.isByHand() ? lastMillis : payment.sinceMillis;
        open.put(payment.id, payment);
        payment.outputs.forEach(o -> ledger.move(o.account(), Bucket.PAYABLE, Bucket.PAYING, o.debited()));
    }

    /** Applies a note about a rejected payee, an ignored id or the operator's hold. No balance changes. */
    public void onNote(PaymentNoteRecord note) {
        if (note.kind() == PaymentNoteRecord.Kind.PAYEE_REFUSED) {
            refused.add(note.account(), new RefusedPayees.Refusal(note.epochMillis(), note.text()));
        } else if (note.kind() == PaymentNoteRecord.Kind.PAYOUTS_HELD) {
            hold = Optional.of(note.text());
        } else if (note.kind() == PaymentNoteRecord.Kind.PAYOUTS_RELEASED) {
            hold = Optional.empty();
        } else if (recalls()) {
            finished.onIgnored(note.txid());
        }
    }

    public void onStatus(PaymentStatusRecord record) {
        Payment payment = open.get(record.paymentId());
        if (payment == null) {
            if (record.status() == Status.UNDONE) {
                reopen(record.paymentId());
            }
            return;
        }
        switch (record.status()) {
            case BROADCAST, CONFLICTED -> open.put(payment.id, payment.withStatus(record.status()));
            case CONFIRMED -> {
                open.remove(payment.id);
                confirm(payment, record.txid(), 1);
                if (recalls()) {
                    finished.onConfirmed(payment, record.txid());
                }
            }
            case UNDONE -> {} // The payment is already pending.
            case CANCELLED -> {
                open.remove(payment.id);
                payment.outputs.forEach(o -> ledger.move(o.account(), Bucket.PAYING, Bucket.PAYABLE, o.debited()));
            }
        }
    }

    private void reopen(long id) {
        FinishedPayments.Confirmed undone = finished.removeConfirmed(id);
        if (undone != null) {
            confirm(undone.payment(), undone.txid(), -1);
            open.put(id, undone.payment().withStatus(Status.UNDONE));
        }
    }

    /**
     * Posts the confirmation of a payment.
     *
     * @param sign 1 to confirm, -1 to reverse the confirmation
     */
    private void confirm(Payment payment, Hash256 txid, int sign) {
        Transaction transaction = payment.transaction(txid);
        for (Output output : payment.outputs) {
            ledger.post(output.account(), Bucket.PAYING, -sign * output.debited());
            ledger.post(output.account(), Bucket.PAID, sign * output.sent());
        }
        ledger.post(AccountTable.POOL, Bucket.PAYABLE, -sign * payment.poolFee(transaction));
        ledger.post(AccountTable.CHAIN, Bucket.PAYABLE, sign * transaction.fee);
        confirmed += sign;
    }

    /**
     * Whether finished payments and the operator's decisions are kept in the ledger state, and so outlive their
     * journal records.
     */
    public boolean recalls() {
        return recalls.getAsBoolean();
    }

    /**
     * Returns a copy of the most recently confirmed payments by transaction id, without manual payments that the
     * operator has upheld.
     */
    public Map<Hash256, List<Payment>> lastConfirmed() {
        return finished.lastConfirmed();
    }

    /**
     * Returns a copy of the remembered ids of the pool's own payments, and of the transactions and blocks that the
     * operator chose to ignore.
     */
    public Set<Hash256> explained() {
        return finished.explainedIds();
    }

    /** Returns a copy of the remembered manual payments: base units by account, for each transaction. */
    public Map<Hash256, Map<Integer, Long>> paidByHand() {
        return finished.manualPaymentsByTxid();
    }

    /** Returns a copy of the payments that are neither confirmed nor cancelled, oldest first. */
    public List<Payment> open() {
        return new ArrayList<>(open.values());
    }

    public @Nullable Payment find(long id) {
        return open.get(id);
    }

    /** Returns whether a payment is pending, or recent enough for a reorganisation to make it pending again. */
    public boolean mayBeCancelled(long id) {
        return open.containsKey(id) || finished.canReopen(id);
    }

    /** Returns the accounts whose payments a node has rejected since the pool started. */
    public RefusedPayees refused() {
        return refused;
    }

    /** Returns the operator's reason, which may be empty, while payouts are paused. Thread-safe. */
    @Internal
    public Optional<String> hold() {
        return hold;
    }

    /** Returns the highest payment id so far. */
    public long lastId() {
        return lastId;
    }

    /** Records when payouts were first enabled, so that the first run is due at the next scheduled time. */
    public void begin(long epochMillis) {
        lastMillis = lastMillis == 0 ? epochMillis : lastMillis;
    }

    /**
     * Returns when the wallet's last payment was created or, before the first one, when payouts were enabled. In epoch
     * milliseconds; 0 if neither is known.
     */
    public long lastMillis() {
        return lastMillis;
    }

    /** Returns the number of confirmed payments. */
    public long confirmed() {
        return confirmed;
    }

    public void write(StateWriter out) {
        out.putLong(lastId).putLong(lastMillis).putLong(confirmed);
        out.putAll(open.values(), payment -> payment.write(out));
        if (recalls()) {
            finished.write(out);
        }
        if (keepsHold.getAsBoolean()) {
            out.putBoolean(hold.isPresent());
            hold.ifPresent(reason -> out.putBytes(reason.getBytes(StandardCharsets.UTF_8)));
        }
    }

    public void read(StateReader in) {
        lastId = in.getLong();
        lastMillis = in.getLong();
        confirmed = in.getLong();
        in.getList(() -> Payment.read(in)).forEach(payment -> open.put(payment.id, payment));
        if (recalls()) {
            finished.read(in);
        }
        if (keepsHold.getAsBoolean() && in.getBoolean()) {
            hold = Optional.of(new String(in.getBytes(), StandardCharsets.UTF_8));
        }
    }

    /**
     * One version of a payment's transaction.
     *
     * @param raw the serialised transaction as it is broadcast; must not be modified
     * @param fee in base units
     */
    @SuppressWarnings("ArrayRecordComponent") // Transactions are compared by txid only.
    public record Transaction(Hash256 txid, byte[] raw, long fee, List<Input> inputs) {}

    /**
     * A pending payment.
     *
     * @param status null until a node has accepted its transaction
     * @param sinceMillis when it was created, in epoch milliseconds
     * @param transactions the original transaction and its fee-bumped replacements; any of them may confirm
     */
    public record Payment(
            long id, long sinceMillis, @Nullable Status status, List<Transaction> transactions, List<Output> outputs) {
        /**
         * Whether this is a manual payment: the operator made it outside the pool's wallet, so it has no known inputs.
         */
        public boolean isByHand() {
            return transactions.get(0).inputs.isEmpty();
        }

        /** Returns the latest version of the transaction. */
        public Transaction newest() {
            return transactions.get(transactions.size() - 1);
        }

        /** Returns the part of a version's transaction fee that the payees do not bear, in base units. */
        public long poolFee(Transaction version) {
            long payeesFee = outputs.stream()
                    .mapToLong(output -> output.debited() - output.sent())
                    .reduce(0, Math::addExact);
            return version.fee - payeesFee;
        }

        static Payment of(PaymentIntentRecord r) {
            List<Input> inputs =
                    IntStream.range(0, r.inputs()).mapToObj(r::input).toList();
            List<Output> outputs =
                    IntStream.range(0, r.outputs()).mapToObj(r::output).toList();
            Transaction transaction = new Transaction(r.txid(), r.transaction(), r.fee(), inputs);
            return new Payment(r.paymentId(), r.epochMillis(), null, List.of(transaction), outputs);
        }

        private Payment replacedBy(Payment next) {
            Transaction replacement = next.transactions.get(0);
            boolean sharesInput =
                    transactions.stream().allMatch(t -> t.inputs.stream().anyMatch(replacement.inputs::contains));
            if (!sharesInput || !outputs.equals(next.outputs)) {
                throw new IllegalStateException("transaction " + replacement.txid + " does not replace payment " + id
                        + ": a replacement must spend an input of each earlier version and pay the same outputs");
            }
            List<Transaction> all = new ArrayList<>(transactions);
            all.add(replacement);
            return new Payment(id, sinceMillis, status, List.copyOf(all), outputs);
        }

        private Payment withStatus(Status newStatus) {
            return new Payment(id, sinceMillis, newStatus, transactions, outputs);
        }

        Transaction transaction(Hash256 txid) {
            return transactions.stream()
                    .filter(t -> t.txid.equals(txid))
                    .findFirst()
                    .orElseThrow(() -> new IllegalStateException(
                            "payment " + id + " cannot be marked as confirmed by transaction " + txid
                                    + ", which is foreign to it: it is neither the payment's original transaction"
                                    + " nor one of its replacements"));
        }

        void write(StateWriter out) {
            out.putLong(id).putLong(sinceMillis).putText(status == null ? "" : status.name());
            out.putAll(transactions, t -> {
                out.putHash(t.txid).putBytes(t.raw).putLong(t.fee);
                out.putAll(t.inputs, i -> out.putHash(i.txid()).putInt(i.index()));
            });
            out.putAll(
                    outputs, o -> out.putInt(o.account()).putLong(o.debited()).putLong(o.sent()));
        }

        static Payment read(StateReader in) {
            long id = in.getLong();
            long since = in.getLong();
            String status = in.getText();
            Supplier<Input> input = () -> new Input(in.getHash(), in.getInt());
            List<Transaction> transactions =
                    in.getList(() -> new Transaction(in.getHash(), in.getBytes(), in.getLong(), in.getList(input)));
            List<Output> outputs = in.getList(() -> new Output(in.getInt(), in.getLong(), in.getLong()));
            Status parsedStatus = status.isEmpty() ? null : Status.valueOf(status);
            return new Payment(id, since, parsedStatus, transactions, outputs);
        }
    }
}
