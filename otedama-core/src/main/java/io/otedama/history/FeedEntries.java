package io.otedama.history;

import io.otedama.accounting.Accounting;
import io.otedama.ledger.Bucket;
import io.otedama.ledger.LedgerEntry;
import io.otedama.ledger.LedgerEntry.Kind;
import io.otedama.ledger.LedgerPosition.Mark;
import io.otedama.ledger.PostingCause;
import io.otedama.ledger.PostingListener;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.CorrectionRecord;
import io.otedama.spi.FundsRecord;
import io.otedama.spi.PaymentIntentRecord;
import io.otedama.spi.PaymentStatusRecord;
import io.otedama.spi.RecordView;
import io.otedama.spi.TransferRecord;
import io.otedama.spi.WithdrawalRecord;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Turns the ledger's postings into feed entries: one for each cause and account of a record, in that order. Applications
 * store positions that count these entries, so neither the grouping nor the order may change. Not thread-safe.
 */
public final class FeedEntries implements PostingListener {
    private final Map<PostingCause, Map<Integer, Change>> changes = new EnumMap<>(PostingCause.class);

    private static final class Change {
        private long immature;
        private long payable;
        private long paying;
        private long paid;

        private void add(Bucket bucket, long delta) {
            switch (bucket) {
                case IMMATURE -> immature += delta;
                case PAYABLE -> payable += delta;
                case PAYING -> paying += delta;
                case PAID -> paid += delta;
            }
        }

        private boolean isZero() {
            return immature == 0 && payable == 0 && paying == 0 && paid == 0;
        }
    }

    private record Line(Kind kind, RecordSubject subject, int account, Change change) {}

    @Override
    public void onPosting(long sequence, int account, Bucket bucket, long delta) {
        onPosting(sequence, account, bucket, delta, PostingCause.RECORD);
    }

    @Override
    public void onPosting(long sequence, int account, Bucket bucket, long delta, PostingCause cause) {
        changes.computeIfAbsent(cause, key -> new TreeMap<>())
                .computeIfAbsent(account, key -> new Change())
                .add(bucket, delta);
    }

    /** Returns whether there are postings to {@link #take} or {@link #discard}, as is required after every record. */
    public boolean hasPostings() {
        return !changes.isEmpty();
    }

    public void discard() {
        changes.clear();
    }

    /**
     * Returns the entries of the record that the ledger has just applied.
     *
     * @param end the mark after that record
     */
    public List<LedgerEntry> take(RecordView record, Accounting accounting, Mark end) {
        List<Line> lines = new ArrayList<>();
        changes.forEach((cause, byAccount) -> {
            Kind kind = kind(record, cause);
            // Any record can prompt a per-share scheme to credit its shares, which have nothing to do with that record.
            RecordSubject subject = kind == Kind.SHARES ? RecordSubject.NONE : subject(record, accounting);
            byAccount.forEach((account, change) -> lines.add(new Line(kind, subject, account, change)));
        });
        changes.clear();
        return entries(lines, accounting, end);
    }

    /**
     * Returns the ledger's current balances as entries.
     *
     * @param end the mark after the last of them
     */
    public static List<LedgerEntry> opening(Accounting accounting, Mark end) {
        List<Line> lines = new ArrayList<>();
        for (int account = 0; account < accounting.accounts().size(); account++) {
            Change balances = new Change();
            for (Bucket bucket : Bucket.values()) {
                balances.add(bucket, accounting.ledger().balance(account, bucket));
            }
            lines.add(new Line(Kind.OPENING, RecordSubject.NONE, account, balances));
        }
        return entries(lines, accounting, end);
    }

    private static List<LedgerEntry> entries(List<Line> lines, Accounting accounting, Mark end) {
        lines.removeIf(line -> line.change.isZero());
        Instant time = Instant.ofEpochMilli(end.epochMillis());
        List<LedgerEntry> entries = new ArrayList<>(lines.size());
        for (Line line : lines) {
            entries.add(new LedgerEntry(
                    end.before(lines.size() - entries.size() - 1).toPosition(),
                    time,
                    line.kind,
                    accounting.accounts().name(line.account),
                    line.subject.reference(),
                    line.subject.number(),
                    line.subject.reason(),
                    line.change.immature,
                    line.change.payable,
                    line.change.paying,
                    line.change.paid));
        }
        return entries;
    }

    private static Kind kind(RecordView record, PostingCause cause) {
        return switch (cause) {
            case SHARES -> Kind.SHARES;
            case COINBASE_DEBT -> Kind.COINBASE;
            case OVERPAYMENT -> Kind.OVERPAYMENT;
            case LOST_INCOME -> Kind.CORRECTION;
            case RECORD -> kind(record);
        };
    }

    private static Kind kind(RecordView record) {
        return switch (record.type().money()) {
            case BLOCK ->
                switch (BlockRecord.of(record).status()) {
                    case FOUND, IN_CHAIN -> Kind.BLOCK;
                    case MATURE -> Kind.BLOCK_MATURED;
                    case ORPHANED -> Kind.BLOCK_ORPHANED;
                    case LOST -> Kind.BLOCK_LOST;
                };
            case PAYMENT_INTENT -> Kind.PAYMENT_CREATED;
            case PAYMENT_STATUS ->
                switch (PaymentStatusRecord.of(record).status()) {
                    case CONFIRMED -> Kind.PAYMENT_CONFIRMED;
                    case CANCELLED -> Kind.PAYMENT_CANCELLED;
                    case UNDONE, BROADCAST, CONFLICTED -> Kind.PAYMENT_UNCONFIRMED;
                };
            case WEIGHING -> Kind.BLOCK;
            case CONFIG -> Kind.FUNDING;
            case FUNDS -> RecordSubject.isDeposit(record) ? Kind.FUNDING : Kind.CORRECTION;
            case REVERSAL -> Kind.REVERSAL;
            case WITHDRAWAL -> Kind.WITHDRAWAL;
            case RECEIPT, ASSIGNMENT, WRITE_OFF, EARNINGS -> Kind.RECEIPT;
            case OVERPAYMENT -> Kind.OVERPAYMENT;
            case JOIN -> Kind.ACCOUNT_MERGE;
            case TRANSFER -> Kind.TRANSFER;
            case SETTLEMENT -> Kind.SETTLEMENT;
            case CORRECTION, RECONCILIATION, OPENING_BALANCES, WALLET_SEND, NONE -> Kind.CORRECTION;
        };
    }

    /** Adds what statements leave out: payments that are not confirmed yet, and references that are not public. */
    private static RecordSubject subject(RecordView record, Accounting accounting) {
        return switch (record.type()) {
            case PAYMENT_INTENT -> {
                PaymentIntentRecord payment = PaymentIntentRecord.of(record);
                yield new RecordSubject(payment.txid().toString(), payment.paymentId(), "");
            }
            case TRANSFER -> new RecordSubject(TransferRecord.of(record).account(), 0, "");
            case CORRECTION -> {
                CorrectionRecord correction = CorrectionRecord.of(record);
                yield new RecordSubject(correction.reference(), 0, correction.reason());
            }
            case WITHDRAWAL -> {
                WithdrawalRecord withdrawal = WithdrawalRecord.of(record);
                yield new RecordSubject(withdrawal.reference(), 0, withdrawal.reason());
            }
            case FUNDS -> {
                FundsRecord funds = FundsRecord.of(record);
                String reference = RecordSubject.isDeposit(record)
                        ? funds.reference()
                        : funds.block().toString();
                yield new RecordSubject(reference, 0, funds.reason());
            }
            default -> RecordSubject.of(record, accounting);
        };
    }
}
