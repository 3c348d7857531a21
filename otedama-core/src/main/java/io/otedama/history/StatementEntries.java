package io.otedama.history;

import io.otedama.accounting.Accounting;
import io.otedama.ledger.AccountTable;
import io.otedama.ledger.Bucket;
import io.otedama.ledger.FeeListener;
import io.otedama.ledger.PostingCause;
import io.otedama.ledger.PostingListener;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.CorrectionRecord;
import io.otedama.spi.EntryEvent;
import io.otedama.spi.EntryKind;
import io.otedama.spi.PaidDays;
import io.otedama.spi.PaymentStatusRecord;
import io.otedama.spi.RecordType;
import io.otedama.spi.RecordView;
import io.otedama.spi.StoredEntry;
import io.otedama.spi.StoredWork;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Turns the ledger's postings into statement entries. Every posting that changes an unpaid balance ends up in exactly one
 * entry, which is why statements add up to the ledger. Not thread-safe.
 */
public final class StatementEntries implements PostingListener {
    /** The postings of the current record, summed by cause and account. */
    private final Map<PostingCause, Map<Integer, Change>> changes = new EnumMap<>(PostingCause.class);

    private final WithheldFees withheld = new WithheldFees();

    private final boolean notesPaidDays;

    public StatementEntries() {
        this(false);
    }

    /** @param notesPaidDays whether a receipt's event carries its {@link PaidDays} */
    public StatementEntries(boolean notesPaidDays) {
        this.notesPaidDays = notesPaidDays;
    }

    private static final class Change {
        private long immature;
        private long unpaid;
        private long paid;
    }

    @Override
    public void onPosting(long sequence, int account, Bucket bucket, long delta) {
        onPosting(sequence, account, bucket, delta, PostingCause.RECORD);
    }

    @Override
    public void onPosting(long sequence, int account, Bucket bucket, long delta, PostingCause cause) {
        if (account == AccountTable.CHAIN) {
            return;
        }
        Change change =
                changes.computeIfAbsent(cause, key -> new HashMap<>()).computeIfAbsent(account, key -> new Change());
        switch (bucket) {
            case IMMATURE -> change.immature += delta;
            case PAYABLE, PAYING -> change.unpaid += delta;
            case PAID -> change.paid += delta;
        }
    }

    @Override
    public FeeListener feeListener() {
        return withheld;
    }

    WithheldFees withheld() {
        return withheld;
    }

    /** Returns the entries of the record that the ledger has just applied. Must be called after every record. */
    public List<StoredEntry> take(RecordView record, Accounting accounting) {
        if (changes.isEmpty() && withheld.isEmpty()) {
            return List.of();
        }
        Map<EntryKind, Map<String, Long>> byKind = new EnumMap<>(EntryKind.class);
        changes.forEach((cause, byAccount) -> byAccount.forEach((account, change) -> {
            String name = accounting.accounts().name(account);
            classify(record, cause, change).forEach((kind, amount) -> {
                if (amount != 0) {
                    byKind.computeIfAbsent(kind, key -> new HashMap<>()).merge(name, amount, Math::addExact);
                }
            });
        }));
        changes.clear();
        if (record.type() == RecordType.PAYMENT_STATUS) {
            separateOverpayments(byKind, record, accounting.accounts());
        }
        Map<EntryKind, Map<String, Long>> fees = withheld.take(record, accounting, byKind);
        return byKind.entrySet().stream()
                .map(entry -> new StoredEntry(
                        event(entry.getKey(), record, accounting),
                        entry.getValue(),
                        fees.getOrDefault(entry.getKey(), Map.of())))
                .toList();
    }

    private static Map<EntryKind, Long> classify(RecordView record, PostingCause cause, Change change) {
        return switch (cause) {
            case SHARES -> Map.of(EntryKind.SHARES, change.unpaid);
            case COINBASE_DEBT -> Map.of(EntryKind.COINBASE, change.unpaid);
            case OVERPAYMENT -> Map.of(EntryKind.CORRECTION, change.unpaid);
            case LOST_INCOME -> Map.of(EntryKind.LOST_INCOME, change.unpaid);
            case RECORD ->
                switch (record.type().money()) {
                    case BLOCK ->
                        Map.of(
                                EntryKind.BLOCK,
                                change.unpaid + change.paid,
                                EntryKind.COINBASE,
                                -change.paid,
                                EntryKind.ORPHAN,
                                isOrphan(record) ? Math.min(0, change.immature) : 0);
                    case PAYMENT_STATUS ->
                        Map.of(EntryKind.PAYMENT, -change.paid, EntryKind.NETWORK_FEE, change.unpaid + change.paid);
                    case CONFIG -> Map.of(EntryKind.FUNDING, change.unpaid);
                    case FUNDS ->
                        Map.of(
                                RecordSubject.isDeposit(record) ? EntryKind.FUNDING : EntryKind.CORRECTION,
                                change.unpaid);
                    case REVERSAL ->
                        Map.of(EntryKind.REVERSAL, change.unpaid + change.paid, EntryKind.COINBASE, -change.paid);
                    case WITHDRAWAL -> Map.of(EntryKind.WITHDRAWAL, change.unpaid);
                    case RECEIPT, ASSIGNMENT -> Map.of(EntryKind.RECEIPT, change.unpaid);
                    case TRANSFER ->
                        Map.of(change.unpaid < 0 ? EntryKind.TRANSFER : EntryKind.TRANSFER_IN, change.unpaid);
                    case SETTLEMENT -> Map.of(EntryKind.SETTLEMENT, change.unpaid);
                    case CORRECTION ->
                        Map.of(isReturn(record) ? EntryKind.TRANSFER_RETURNED : EntryKind.CORRECTION, change.unpaid);
                    case RECONCILIATION, WALLET_SEND -> Map.of(EntryKind.CORRECTION, change.unpaid);
                    case OPENING_BALANCES -> Map.of(EntryKind.IMPORTED_BALANCE, change.unpaid);
                    // These have no kind of their own in a statement.
                    case PAYMENT_INTENT, JOIN, WEIGHING, EARNINGS, OVERPAYMENT, WRITE_OFF, NONE ->
                        Map.of(EntryKind.CORRECTION, change.unpaid);
                };
        };
    }

    /**
     * Separates overpayments from fees. A payment recorded after a restore may have sent a miner more than the balance.
     * The pool covers the difference, which is a correction and not a negative transaction fee.
     */
    private static void separateOverpayments(
            Map<EntryKind, Map<String, Long>> byKind, RecordView record, AccountTable accounts) {
        PaymentStatusRecord payment = PaymentStatusRecord.of(record);
        int sign = payment.status() == PaymentStatusRecord.Status.UNDONE ? -1 : 1;
        String pool = accounts.name(AccountTable.POOL);
        Map<String, Long> fees = byKind.getOrDefault(EntryKind.NETWORK_FEE, Map.of());
        Map<String, Long> overpaid = new HashMap<>(fees);
        overpaid.remove(pool);
        overpaid.values().removeIf(amount -> sign * amount < 0);
        if (overpaid.isEmpty()) {
            return;
        }
        overpaid.put(pool, -overpaid.values().stream().reduce(0L, Math::addExact));
        overpaid.forEach((account, amount) -> fees.merge(account, -amount, Math::addExact));
        fees.values().removeIf(amount -> amount == 0);
        byKind.values().removeIf(Map::isEmpty);
        byKind.put(EntryKind.CORRECTION, overpaid);
    }

    private static boolean isReturn(RecordView record) {
        return CorrectionRecord.of(record).isReturn();
    }

    private static boolean isOrphan(RecordView record) {
        return BlockRecord.of(record).status() == BlockRecord.Status.ORPHANED;
    }

    private EntryEvent event(EntryKind kind, RecordView record, Accounting accounting) {
        if (kind == EntryKind.SHARES) {
            return new EntryEvent(StoredWork.hourOf(record.epochMillis()), 0, kind, "", record.sequence(), "");
        }
        RecordSubject subject = RecordSubject.of(record, accounting);
        long number = kind != EntryKind.CORRECTION || confirmsOrUndoesPayment(record) ? subject.number() : 0;
        EntryEvent event = new EntryEvent(
                record.epochMillis(), record.sequence(), kind, subject.reference(), number, subject.reason());
        return notesPaidDays ? PaidDays.store(event, accounting.earnings().daysPaidBy(record.sequence())) : event;
    }

    /**
     * Returns whether a record confirms or undoes a payment. Only then is a correction
     * {@linkplain #separateOverpayments part of a payment} and carries its number.
     */
    private static boolean confirmsOrUndoesPayment(RecordView record) {
        return record.type() == RecordType.PAYMENT_STATUS
                && PaymentStatusRecord.of(record).status() != PaymentStatusRecord.Status.CANCELLED;
    }
}
