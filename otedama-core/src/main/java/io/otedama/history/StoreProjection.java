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

    /** The work of each account, keyed by the start of its five-minute bucket. */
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

    /** Applies a record; its rows go into the next batch. */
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
        if (record.type() != RecordType.SHARE) { // Shares cause no postings.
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

    /** Returns the account that holds a worker's credit, following any account merge. */
    private int owner(int workerId) {
        return books.ledger().owner(books.workers().account(workerId));
    }

    private String name(int account) {
        return books.accounts().name(account);
    }

    /** Returns the ledger as of the last record. Callers must not modify it, and must close it when done. */
    public Accounting books() {
        return books;
    }

    /** Returns the position after the last applied record. */
    public StorePosition position() {
        return books.lastSequence() == after.sequence() ? after : position(lastRecord(), true);
    }

    /** Returns the last applied record; its length is 0 before the first. */
    private RecordView lastRecord() {
        return new RecordView().wrap(last, 0);
    }

    /**
     * Computes the position of a record. A journal may truncate a share's hash while a store is positioned there, so
     * the hash is not part of the position, although it was in older versions.
     */
    private static StorePosition position(RecordView record, boolean cutsHash) {
        byte[] bytes = new byte[record.length()];
        ByteBuffer copy = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
        record.copyTo(copy, 0, record.sequence());
        if (cutsHash && record.type() == RecordType.SHARE) {
            ((ShareRecord) new ShareRecord().wrap(copy, 0)).cutHash();
        }
        return new StorePosition(record.sequence(), LedgerSnapshot.digest(bytes));
    }

    /** Returns whether a store is positioned after exactly this record, and not after one of another journal. */
    public static boolean isBehind(RecordView record, StorePosition stored) {
        return stored.equals(position(record, true)) || stored.equals(position(record, false));
    }

    /** Serialises the projection as of {@link #position}, for {@link #restore}. Call right after a batch was taken. */
    public byte[] state() {
        StateWriter out = new StateWriter().putInt(STATE_FORMAT);
        out.putLong(after.sequence()).putHash(after.digest()).putBytes(books.state());
        rounds.write(out);
        return out.toBytes();
    }

    /**
     * Resumes from a result of {@link #state}. Call only on a new instance.
     *
     * @throws IllegalStateException if the bytes are not such a state, or are from another version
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

    /** Returns whether this is the last record that a restored projection had applied. */
    public boolean isBehind(RecordView record) {
        remember(record);
        return record.sequence() == after.sequence() && isAt(after);
    }

    /** Returns the first journal sequence that this projection would read after {@link #restore}. */
    public long retainFrom() {
        return Math.min(Math.max(1, after.sequence()), books.retainFrom());
    }

    /** Returns whether a store at that position has applied the same records. */
    public boolean isAt(StorePosition stored) {
        return lastRecord().length() == 0 ? stored.equals(StorePosition.NONE) : isBehind(lastRecord(), stored);
    }

    /**
     * Starts the next batch after the records applied so far. Call after {@link #skip}.
     *
     * @param stored the store's position, for which {@link #isAt} is true
     */
    public void begin(StorePosition stored) {
        after = stored;
        rounds.take();
    }

    /** Returns everything that changed since the last batch; null if no record was applied. */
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
