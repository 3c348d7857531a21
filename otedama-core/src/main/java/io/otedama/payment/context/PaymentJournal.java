package io.otedama.payment.context;

import io.otedama.account.Payout;
import io.otedama.account.RegisteredAccount;
import io.otedama.chain.Hash256;
import io.otedama.spi.AccountRecord;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.ConfigRecord;
import io.otedama.spi.CorrectionRecord;
import io.otedama.spi.FundsRecord;
import io.otedama.spi.JobRecord;
import io.otedama.spi.JoinRecord;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.JournalSource;
import io.otedama.spi.OpeningBalancesRecord;
import io.otedama.spi.PaymentIntentRecord;
import io.otedama.spi.PaymentNoteRecord;
import io.otedama.spi.PaymentStatusRecord;
import io.otedama.spi.PaymentStatusRecord.Status;
import io.otedama.spi.RecordType;
import io.otedama.spi.RecordView;
import io.otedama.spi.TxOutPoint;
import io.otedama.spi.WorkerRecord;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Searches the journal for what the ledger state no longer holds, such as completed payments. Methods scan records and
 * may be slow. An instance is not thread-safe; create one per query.
 */
public final class PaymentJournal {
    /** The binary search by time stops at a range of this many records. */
    private static final long MIN_SEARCH_RANGE = 100_000;

    private final JournalSource journal;
    private final PaymentIntentRecord intent = new PaymentIntentRecord();
    private final PaymentNoteRecord note = new PaymentNoteRecord();
    private final PaymentStatusRecord status = new PaymentStatusRecord();
    private final JobRecord job = new JobRecord();
    private final BlockRecord block = new BlockRecord();

    /** The accounts of manual payments, by payment id. */
    private final Map<Long, Set<Integer>> payees = new HashMap<>();

    public PaymentJournal(JournalSource journal) {
        this.journal = journal;
    }

    /** Advances to the next matching record; returns false at the end of the journal. */
    private static boolean seek(JournalCursor cursor, Predicate<RecordView> filter) {
        while (cursor.next()) {
            if (filter.test(cursor.record())) {
                return true;
            }
        }
        return false;
    }

    private static boolean mayCreateDebts(RecordView record) {
        return record.type() == RecordType.CONFIG
                || record.type() == RecordType.CORRECTION
                || record.type() == RecordType.OPENING_BALANCES;
    }

    /** Whether the record is a job with a template. Wraps it in {@link #job} as a side effect. */
    private boolean isJob(RecordView record) {
        return job.wrap(record).type() == RecordType.JOB && job.hasTemplate();
    }

    /** Whether the record is a block record. Wraps it in {@link #block} as a side effect. */
    private boolean isBlock(RecordView record) {
        return block.wrap(record).type() == RecordType.BLOCK;
    }

    /** Returns the time of the first record, in epoch milliseconds. */
    long firstRecordMillis() {
        try (JournalCursor cursor = journal.readFrom(journal.firstSequence())) {
            return cursor.next() ? cursor.record().epochMillis() : 0;
        }
    }

    /** Returns the time of the restored backup's last record, or {@link Long#MAX_VALUE} if there is none. */
    long backupMillis() {
        long last = journal.restoredSequence();
        if (last < journal.firstSequence()) {
            return Long.MAX_VALUE;
        }
        try (JournalCursor cursor = journal.readFrom(last)) {
            return cursor.next() ? cursor.record().epochMillis() : Long.MAX_VALUE;
        }
    }

    /**
     * Returns the time of the first payout scheme or correction, before which nobody was owed anything; 0 if there is
     * neither.
     */
    long firstDebtMillis() {
        try (JournalCursor cursor = journal.readFrom(journal.firstSequence())) {
            return seek(cursor, PaymentJournal::mayCreateDebts)
                    ? cursor.record().epochMillis()
                    : 0;
        }
    }

    /**
     * Returns the height of the lowest block that could contain a payment of this ledger: the one being mined at the
     * first payout scheme or correction, or at the start of a pruned journal.
     *
     * @return 0 if unknown
     */
    int firstDebtHeight() {
        try (JournalCursor cursor = journal.readFrom(journal.firstSequence())) {
            boolean mayOwe = journal.firstSequence() > 1 || seek(cursor, PaymentJournal::mayCreateDebts);
            return mayOwe && seek(cursor, this::isJob) ? job.height() : 0;
        }
    }

    /**
     * Returns the chain height when the first record of a confirmed pool block was written. The block's own height may
     * be much lower, since its last record is written at maturity.
     *
     * @return 0 if there is no such record
     */
    int firstTipHeight() {
        try (JournalCursor cursor = journal.readWithoutShares(journal.firstSequence())) {
            boolean isFound = seek(cursor, record -> isBlock(record) && block.confirmations() > 0);
            return isFound ? block.height() + block.confirmations() - 1 : 0;
        }
    }

    /**
     * Returns, for each account name and payout address, the lowest block that could confirm a payment of its debts. A correction or a transfer can be
     * paid in the block that is being mined; shares are credited with the next tip at the earliest. Meaningful only for
     * an unpruned journal.
     */
    Map<String, Integer> firstPayableHeights() {
        Map<String, Integer> heights = new HashMap<>();
        int miningHeight = 0;
        int firstSheetHeight = Integer.MAX_VALUE;
        try (JournalCursor cursor = journal.readWithoutShares(journal.firstSequence())) {
            while (cursor.next()) {
                RecordView record = cursor.record();
                switch (record.type()) {
                    case JOB -> miningHeight = isJob(record) ? job.height() : miningHeight;
                    case WORKER -> heights.merge(WorkerRecord.of(record).account(), miningHeight + 1, Math::min);
                    case RECONCILIATION -> firstSheetHeight = Math.min(firstSheetHeight, miningHeight);
                    case JOIN -> heights.put(JoinRecord.of(record).to(), 0);
                    default -> {
                        for (String payee : newPayees(record)) {
                            heights.merge(payee, miningHeight, Math::min);
                        }
                    }
                }
            }
        }
        // A sheet can credit any account before its first login.
        int ceiling = firstSheetHeight;
        heights.replaceAll((name, height) -> Math.min(height, ceiling));
        return heights;
    }

    /** Returns the accounts and addresses that a record can make payable although they have never logged in. */
    private static Collection<String> newPayees(RecordView record) {
        return switch (record.type().money()) {
            case CORRECTION -> List.of(CorrectionRecord.of(record).to());
            case CONFIG -> List.of(ConfigRecord.of(record).donationAccount());
            case FUNDS -> FundsRecord.of(record).amounts().keySet();
            case OPENING_BALANCES ->
                OpeningBalancesRecord.of(record).credits().stream()
                        .map(OpeningBalancesRecord.Credit::account)
                        .toList();
            case NONE ->
                record.type() == RecordType.ACCOUNT
                        ? payoutAddresses(AccountRecord.of(record).account())
                        : List.of();
            // These divide income by work, which needs a login.
            case BLOCK, WEIGHING, REVERSAL, EARNINGS, RECEIPT, ASSIGNMENT, WRITE_OFF -> List.of();
            // These pay balances out.
            case PAYMENT_INTENT, PAYMENT_STATUS, OVERPAYMENT, WITHDRAWAL, WALLET_SEND, TRANSFER, SETTLEMENT ->
                List.of();
            // These have their own rules in firstPayableHeights.
            case RECONCILIATION, JOIN -> List.of();
        };
    }

    private static List<String> payoutAddresses(RegisteredAccount account) {
        return account.settings().payouts().values().stream()
                .flatMap(payout -> payout.payTo().stream())
                .map(Payout.Part::address)
                .toList();
    }

    /** Returns the inputs of each version of every cancelled payment, by txid, oldest first. A manual payment has none. */
    Map<Hash256, List<TxOutPoint>> cancelledTransactions() {
        Set<Long> cancelled = new HashSet<>();
        try (JournalCursor cursor = journal.readWithoutShares(journal.firstSequence())) {
            while (seek(cursor, record -> status.wrap(record).type() == RecordType.PAYMENT_STATUS)) {
                if (status.status() == Status.CANCELLED) {
                    cancelled.add(status.paymentId());
                }
            }
        }
        return cancelled.isEmpty() ? Map.of() : transactionsOf(cancelled);
    }

    private Map<Hash256, List<TxOutPoint>> transactionsOf(Set<Long> paymentIds) {
        Map<Hash256, List<TxOutPoint>> inputs = new LinkedHashMap<>();
        try (JournalCursor cursor = journal.readWithoutShares(journal.firstSequence())) {
            while (seek(cursor, record -> intent.wrap(record).type() == RecordType.PAYMENT_INTENT)) {
                if (paymentIds.contains(intent.paymentId())) {
                    inputs.put(intent.txid(), intentInputs());
                }
            }
        }
        return inputs;
    }

    /** Returns the base units that a transaction of the pool sends to its payees; 0 if the journal lacks it. */
    long sentBy(Hash256 txid) {
        try (JournalCursor cursor = journal.readWithoutShares(journal.firstSequence())) {
            while (seek(cursor, record -> intent.wrap(record).type() == RecordType.PAYMENT_INTENT)) {
                if (intent.inputs() > 0 && intent.txid().equals(txid)) {
                    return IntStream.range(0, intent.outputs())
                            .mapToLong(index -> intent.output(index).sent())
                            .sum();
                }
            }
        }
        return 0;
    }

    /** Returns whether a cancelled transaction had lost an input by its cancellation, or has since lost one to a final payment. */
    boolean showsLostInput(Hash256 txid, List<TxOutPoint> inputs) {
        long paymentId = 0;
        boolean wasConflicted = false;
        Set<Hash256> rivals = new HashSet<>();
        try (JournalCursor cursor = journal.readWithoutShares(journal.firstSequence())) {
            while (cursor.next()) {
                RecordView record = cursor.record();
                if (record.type() == RecordType.PAYMENT_INTENT) {
                    intent.wrap(record);
                    if (intent.txid().equals(txid)) {
                        paymentId = intent.paymentId();
                    } else if (intentInputs().stream().anyMatch(inputs::contains)) {
                        rivals.add(intent.txid());
                    }
                } else if (record.type() == RecordType.PAYMENT_STATUS) {
                    status.wrap(record);
                    if (status.status() == Status.CONFIRMED && rivals.contains(status.txid())) {
                        return true;
                    }
                    if (status.paymentId() == paymentId && status.status() != Status.CANCELLED) {
                        wasConflicted = status.status() == Status.CONFLICTED;
                    }
                }
            }
        }
        return wasConflicted;
    }

    private List<TxOutPoint> intentInputs() {
        return IntStream.range(0, intent.inputs())
                .mapToObj(intent::input)
                .map(input -> new TxOutPoint(input.txid(), input.index()))
                .toList();
    }

    /**
     * Returns the texts of the {@code AnnouncedLocks} notes that neither a payment nor a release has followed.
     *
     * @param epochMillis a time before the wallet's last payment
     */
    List<String> announcedLocks(long epochMillis, long lastSequence) {
        List<String> texts = new ArrayList<>();
        try (JournalCursor cursor = journal.readWithoutShares(sequenceBefore(epochMillis, lastSequence))) {
            while (cursor.next()) {
                RecordView record = cursor.record();
                boolean isLockNote = note.wrap(record).type() == RecordType.PAYMENT_NOTE
                        && note.kind() == PaymentNoteRecord.Kind.UTXO_LOCKS;
                if (isLockNote && !note.text().isEmpty()) {
                    texts.add(note.text());
                } else if (isLockNote
                        || (intent.wrap(record).type() == RecordType.PAYMENT_INTENT && intent.inputs() > 0)) {
                    texts.clear();
                }
            }
        }
        return texts;
    }

    /** Returns the ids of all transactions and blocks that were ignored. */
    Set<Hash256> ignoredIds() {
        KnownTransactions found = new KnownTransactions();
        try (JournalCursor cursor = journal.readWithoutShares(journal.firstSequence())) {
            while (seek(cursor, record -> note.wrap(record).type() == RecordType.PAYMENT_NOTE)) {
                onNote(found);
            }
        }
        return found.accounted();
    }

    /**
     * Collects the transactions journaled from a record on. Cancelled payments are left out, so that one which confirms
     * anyway is noticed.
     */
    public KnownTransactions transactionsFrom(long sequence) {
        KnownTransactions found = new KnownTransactions();
        Map<Long, Set<Hash256>> versions = new HashMap<>();
        try (JournalCursor cursor = journal.readWithoutShares(Math.max(sequence, journal.firstSequence()))) {
            while (cursor.next()) {
                RecordView record = cursor.record();
                if (record.type() == RecordType.PAYMENT_INTENT) {
                    intent.wrap(record);
                    onIntent(found, versions.computeIfAbsent(intent.paymentId(), id -> new HashSet<>()));
                } else if (record.type() == RecordType.PAYMENT_NOTE) {
                    note.wrap(record);
                    onNote(found);
                } else if (record.type() == RecordType.PAYMENT_STATUS) {
                    status.wrap(record); // The payment's intent may be older than the scanned range.
                    onStatus(found, versions.computeIfAbsent(status.paymentId(), id -> new HashSet<>()));
                }
            }
        }
        return found;
    }

    private void onIntent(KnownTransactions found, Set<Hash256> versions) {
        if (intent.inputs() > 0) {
            versions.add(intent.txid());
            found.accounted().add(intent.txid());
            return;
        }
        Map<Integer, Long> paid = new HashMap<>();
        for (int i = 0; i < intent.outputs(); i++) {
            paid.merge(intent.output(i).account(), intent.output(i).sent(), Math::addExact);
        }
        found.addManual(intent.txid(), paid);
        payees.put(intent.paymentId(), paid.keySet());
    }

    private void onNote(KnownTransactions found) {
        if (note.kind() == PaymentNoteRecord.Kind.SEND_IGNORED) {
            found.accounted().add(note.txid());
        }
    }

    private void onStatus(KnownTransactions found, Set<Hash256> versions) {
        boolean isManual = status.status() == Status.CONFIRMED && status.confirmations() == 0;
        if (status.status() == Status.CANCELLED) {
            found.accounted().removeAll(versions);
            found.removeManual(status.txid(), payees.getOrDefault(status.paymentId(), Set.of()));
        } else if (!isManual && status.status() != Status.UNDONE) {
            versions.add(status.txid());
            found.accounted().add(status.txid());
        }
    }

    /**
     * Returns the first transaction of the wallet's last payment, unless that was cancelled. Every older send was accounted
     * for when it was journaled. That is not true of a replacement, which a restored ledger adopts before it has seen the
     * sends in between.
     *
     * @param epochMillis a time before that payment
     */
    Optional<Hash256> lastPaymentTransaction(long epochMillis, long lastSequence) {
        long lastId = 0;
        Hash256 txid = null;
        try (JournalCursor cursor = journal.readWithoutShares(sequenceBefore(epochMillis, lastSequence))) {
            while (cursor.next()) {
                RecordView record = cursor.record();
                if (record.type() == RecordType.PAYMENT_INTENT) {
                    intent.wrap(record);
                    if (intent.inputs() > 0 && intent.paymentId() > lastId) {
                        lastId = intent.paymentId();
                        txid = intent.txid();
                    }
                } else if (record.type() == RecordType.PAYMENT_STATUS) {
                    status.wrap(record);
                    if (status.paymentId() == lastId && status.status() == Status.CANCELLED) {
                        txid = null;
                    }
                }
            }
        }
        return Optional.ofNullable(txid);
    }

    /** Finds, by binary search, a sequence at or before the first record of the given time. */
    long sequenceBefore(long epochMillis, long lastSequence) {
        long low = journal.firstSequence();
        long high = lastSequence;
        while (high - low > MIN_SEARCH_RANGE) {
            long middle = low + (high - low) / 2;
            if (millisAt(middle, high) < epochMillis) {
                low = middle;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /**
     * Returns the time of a record at or after {@code from}. Skips intents, because one that was recorded afterwards
     * carries the time of its transaction.
     */
    private long millisAt(long from, long end) {
        try (JournalCursor cursor = journal.readFrom(from)) {
            boolean isFound = seek(cursor, record -> record.type() != RecordType.PAYMENT_INTENT);
            return isFound && cursor.record().sequence() < end ? cursor.record().epochMillis() : Long.MAX_VALUE;
        }
    }

    /**
     * The transactions that the ledger and the journal account for.
     *
     * @param accounted the transactions that are fully accounted for: payments from the pool's wallet, and transactions
     *     that the operator chose to ignore
     * @param manual for each manual payment's transaction, the base units recorded per account; the transaction may
     *     have paid more
     */
    public record KnownTransactions(Set<Hash256> accounted, Map<Hash256, Map<Integer, Long>> manual) {
        public KnownTransactions() {
            this(new HashSet<>(), new HashMap<>());
        }

        /**
         * Adds a manual payment. A transaction is recorded at most once per account, so a repeated entry replaces the
         * earlier one.
         */
        void addManual(Hash256 txid, Map<Integer, Long> paid) {
            manual.computeIfAbsent(txid, id -> new HashMap<>()).putAll(paid);
        }

        void removeManual(Hash256 txid, Set<Integer> accounts) {
            manual.computeIfPresent(txid, (id, paid) -> {
                paid.keySet().removeAll(accounts);
                return paid.isEmpty() ? null : paid;
            });
        }
    }

    /** A block that the journal mentions; {@link #NONE} if it mentions none. */
    public record KnownBlock(@Nullable Hash256 hash, int height) {
        static final KnownBlock NONE = new KnownBlock(null, 0);

        KnownBlock higher(KnownBlock other) {
            return other.height > height ? other : this;
        }
    }
}
