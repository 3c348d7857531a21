package io.otedama.history;

import io.otedama.accounting.Accounting;
import io.otedama.internal.LittleEndian;
import io.otedama.ledger.Bucket;
import io.otedama.ledger.CreditBook;
import io.otedama.ledger.PostingCause;
import io.otedama.ledger.PostingListener;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.spi.EntryEvent;
import io.otedama.spi.JournalSource;
import io.otedama.spi.LedgerSnapshot;
import io.otedama.spi.RecordType;
import io.otedama.spi.RecordView;
import io.otedama.spi.ShareRecord;
import io.otedama.spi.StoreBatch;
import io.otedama.spi.StorePosition;
import io.otedama.spi.StoredAccount;
import io.otedama.spi.StoredEntry;
import io.otedama.spi.StoredWork;
import io.otedama.spi.StoredWorker;
import io.otedama.spi.WorkerRecord;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Applies journal records to a private copy of the ledger, and collects the query store rows that changed since the
 * last batch. The resulting {@code StoreBatch} holds the accounts that received postings, and the changed blocks, block
 * credits, payments, rounds, work totals and workers. Not thread-safe.
 */
public final class StoreProjection {
    private static final int INITIAL_RECORD_BYTES = 1_024;
    private static final int STATE_FORMAT = 1;

    private final Accounting books;
    private final BlockRows blocks;
    private final PaymentRows payments;
    private final RoundRows rounds;
    private final ShareRecord share = new ShareRecord();
    private final BitSet changedAccounts = new BitSet();
    private final StatementEntries postings = new StatementEntries();
    /** The share credits of one hour are summed here, so that the store writes each account's row once per batch. */
    private final Map<EntryEvent, Map<String, Long>> entries = new TreeMap<>(EntryEvent.ORDER);

    private final Map<Integer, StoredWorker> workers = new LinkedHashMap<>();

    /** Of each account, by the begin of their five minutes. */
    private final Map<Long, CreditBook> work = new LinkedHashMap<>();

    private CreditBook bucket = new CreditBook();
    private long bucketMillis = Long.MIN_VALUE;
    private StorePosition after = StorePosition.NONE;
    private int accountsKnown;

    private ByteBuffer last = LittleEndian.bytes(INITIAL_RECORD_BYTES);

    public StoreProjection(JournalSource journal) {
        books = new Accounting(journal, new PostingListener() {
            @Override
            public void onPosting(long sequence, int account, Bucket bucket, long delta) {
                changedAccounts.set(account);
            }

            @Override
            public void onPosting(long sequence, int account, Bucket bucket, long delta, PostingCause cause) {
                onPosting(sequence, account, bucket, delta);
                postings.onPosting(sequence, account, bucket, delta, cause);
            }
        });
        rounds = new RoundRows(journal.isPoolPaid());
        blocks = new BlockRows(books);
        payments = new PaymentRows(books);
    }

    /** Applies a record that the store already has to the ledger, without producing rows. */
    public void skip(RecordView record) {
        follow(record);
        changedAccounts.clear();
        accountsKnown = books.accounts().size();
        blocks.clear();
        payments.clear();
        entries.clear();
    }

    /** Takes a record; its rows are in the next batch. */
    public void apply(RecordView record) {
        follow(record);
        if (record.type() == RecordType.SHARE) {
            addWork(record);
        } else if (record.type() == RecordType.WORKER) {
            addWorker(record);
        }
    }

    private void follow(RecordView record) {
        switch (record.type()) {
            case BLOCK -> blocks.apply(record);
            case PAYMENT_INTENT, PAYMENT_STATUS -> payments.apply(record);
            default -> books.apply(record);
        }
        rounds.apply(record);
        if (record.type() != RecordType.SHARE) { // shares post nothing
            postings.take(record, books).forEach(this::addEntry);
        }
        remember(record);
    }

    private void addEntry(StoredEntry entry) {
        Map<String, Long> sums = entries.computeIfAbsent(entry.event(), first -> new HashMap<>());
        entry.amounts().forEach((account, amount) -> sums.merge(account, amount, Math::addExact));
    }

    private void remember(RecordView record) {
        if (record.length() > last.capacity()) {
            last = LittleEndian.bytes(record.length());
        }
        record.copyTo(last, 0, record.sequence());
    }

    private void addWork(RecordView record) {
        share.wrap(record);
        long millis = StoredWork.bucketOf(share.epochMillis());
        if (millis != bucketMillis) {
            bucketMillis = millis;
            bucket = work.computeIfAbsent(millis, begin -> new CreditBook());
        }
        bucket.credit(owner(share.workerId()), share.workHi(), share.workLo());
    }

    private List<StoredWork> takeWork() {
        List<StoredWork> rows = new ArrayList<>();
        work.forEach((millis, sums) -> {
            for (int account : sums.workers()) {
                rows.add(new StoredWork(name(account), millis, sums.work(account), sums.shares(account)));
            }
        });
        work.clear();
        bucketMillis = Long.MIN_VALUE;
        return rows;
    }

    private void addWorker(RecordView record) {
        WorkerRecord worker = new WorkerRecord();
        worker.wrap(record);
        int id = worker.workerId();
        workers.put(id, new StoredWorker(id, worker.workerName(), name(owner(id))));
    }

    /** The account that has the worker's credit, also when his own was joined to it. */
    private int owner(int workerId) {
        return books.ledger().owner(books.workers().account(workerId));
    }

    private String name(int account) {
        return books.accounts().name(account);
    }

    /** Books as of the last record; only to be read, and closed at the end. */
    public Accounting books() {
        return books;
    }

    /** Position behind the last record taken. */
    public StorePosition position() {
        return books.lastSequence() == after.sequence() ? after : position(lastRecord(), true);
    }

    /** Of no length before the first. */
    private RecordView lastRecord() {
        return new RecordView().wrap(last, 0);
    }

    /** A journal may cut the hash of a share while a store stands there: it is not part of the position, but was in older versions. */
    private static StorePosition position(RecordView record, boolean cutsHash) {
        byte[] bytes = new byte[record.length()];
        ByteBuffer copy = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
        record.copyTo(copy, 0, record.sequence());
        if (cutsHash && record.type() == RecordType.SHARE) {
            ((ShareRecord) new ShareRecord().wrap(copy, 0)).cutHash();
        }
        return new StorePosition(record.sequence(), LedgerSnapshot.digest(bytes));
    }

    /** Whether a store stands behind this very record, and not behind one of another journal. */
    public static boolean isBehind(RecordView record, StorePosition stored) {
        return stored.equals(position(record, true)) || stored.equals(position(record, false));
    }

    /** All of it as of {@link #position}, behind a batch; for {@link #restore}. */
    public byte[] state() {
        StateWriter out = new StateWriter().putInt(STATE_FORMAT);
        out.putLong(after.sequence()).putHash(after.digest()).putBytes(books.state());
        rounds.write(out);
        return out.toBytes();
    }

    /**
     * Goes on where {@link #state} was taken; on a new one only.
     *
     * @throws IllegalStateException when it is not such a state, or of another version
     */
    public void restore(byte[] state) {
        StateReader in = new StateReader(state);
        int format = in.getInt();
        if (format != STATE_FORMAT) {
            throw new IllegalStateException(
                    "the query store's resume state has format " + format + " and cannot be read by this version");
        }
        after = new StorePosition(in.getLong(), in.getHash());
        books.restore(in.getBytes());
        rounds.read(in);
        in.end();
        blocks.resume();
        accountsKnown = books.accounts().size();
        changedAccounts.clear();
    }

    /** Whether that is the record which a restored one has taken last. */
    public boolean isBehind(RecordView record) {
        remember(record);
        return record.sequence() == after.sequence() && isAt(after);
    }

    /** The first record that it would read after {@link #restore}. */
    public long retainFrom() {
        return Math.min(Math.max(1, after.sequence()), books.retainFrom());
    }

    /** Whether a store at that position has taken the same records. */
    public boolean isAt(StorePosition stored) {
        return lastRecord().length() == 0 ? stored.equals(StorePosition.NONE) : isBehind(lastRecord(), stored);
    }

    /**
     * The next batch begins behind the records taken so far; after {@link #skip}.
     *
     * @param stored the position of the store, which {@link #isAt} it
     */
    public void begin(StorePosition stored) {
        after = stored;
        rounds.take();
    }

    /** Everything that changed since the last batch; null when no record was taken. */
    @Nullable
    public StoreBatch take() {
        if (books.lastSequence() == after.sequence()) {
            return null;
        }
        changedAccounts.set(accountsKnown, books.accounts().size());
        accountsKnown = books.accounts().size();
        List<StoredAccount> accounts = new ArrayList<>();
        changedAccounts.stream().forEach(account -> accounts.add(account(account)));
        StorePosition now = position();
        StoreBatch batch = new StoreBatch(
                after,
                now,
                accounts,
                List.copyOf(workers.values()),
                blocks.blocks(),
                blocks.credits(),
                payments.rows(),
                rounds.take(),
                takeWork(),
                entries.entrySet().stream()
                        .map(entry -> new StoredEntry(entry.getKey(), entry.getValue()))
                        .toList());
        after = now;
        changedAccounts.clear();
        workers.clear();
        blocks.clear();
        payments.clear();
        entries.clear();
        return batch;
    }

    private StoredAccount account(int account) {
        return new StoredAccount(
                name(account),
                books.accounts().isMiner(account),
                books.ledger().balance(account, Bucket.IMMATURE),
                books.ledger().balance(account, Bucket.PAYABLE),
                books.ledger().balance(account, Bucket.PAYING),
                books.ledger().balance(account, Bucket.PAID));
    }
}
