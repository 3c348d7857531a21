package io.otedama.accounting;

import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.ShareTarget;
import io.otedama.chain.Target;
import io.otedama.chain.Work;
import io.otedama.internal.LittleEndian;
import io.otedama.payout.CreditedShare;
import io.otedama.payout.ShareTail;
import io.otedama.payout.SlidingWindow.Worker;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.JournalSource;
import io.otedama.spi.RecordView;
import io.otedama.spi.ShareRecord;
import io.otedama.spi.WorkerRecord;
import java.util.ArrayList;
import java.util.List;

/** Journal records in a list, given to a book by the engine's own tail. For {@link io.otedama.payout.SchemeBench}. One thread. */
public final class SchemeJournal implements JournalSource, ShareOwners {
    /** The account of the shares that come behind {@link #replaceScheme()}. */
    public static final int LATER = ReplacedScheme.LATER;

    private final List<RecordView> records = new ArrayList<>();

    /** By id. */
    private final List<Worker> workers = new ArrayList<>();

    private final SchemeTails tails =
            new SchemeTails(new SchemeTails.Source(this, this, new PayoutPauses(), new TailReader()), 0);
    private final CreditedShare credited = new CreditedShare(this::name);
    private final CreditedShare later = new CreditedShare();
    private long replacedAt = Long.MAX_VALUE;

    public SchemeJournal() {}

    /** The same records, without the tails. */
    public SchemeJournal copy() {
        SchemeJournal copy = new SchemeJournal();
        copy.records.addAll(records);
        copy.workers.addAll(workers);
        copy.replacedAt = replacedAt;
        copy.tails.tellApartUntil(replacedAt);
        return copy;
    }

    /** The worker has a new id from now on, and a record that is no share says so. */
    public void introduce(Worker worker, long millis) {
        workers.add(worker);
        append(new WorkerRecord()
                .encode(LittleEndian.bytes(512), millis, workers.size() - 1, worker.name(), "account"));
    }

    /** Appends a share, and returns it as a book is told of it: the same object every time. */
    public CreditedShare share(Worker worker, Work work, int bits, long subsidy, long millis) {
        if (!workers.contains(worker)) {
            workers.add(worker);
        }
        ShareTarget target = new ShareTarget(Difficulty.ONE, Target.MAX, work);
        ShareRecord share = new ShareRecord()
                .encode(
                        LittleEndian.bytes(ShareRecord.BYTES),
                        millis,
                        1,
                        workers.lastIndexOf(worker),
                        0,
                        new byte[Hash256.BYTES],
                        target,
                        bits);
        append(share);
        credited.set(share, worker.account(), subsidy);
        return share.sequence() > replacedAt ? ReplacedScheme.asLater(credited, later) : credited;
    }

    private void append(RecordView record) {
        records.add(record);
        record.assignSequence(records.size());
    }

    /** From now on shares show neither account nor worker. */
    public void replaceScheme() {
        replacedAt = records.size();
        tails.tellApartUntil(replacedAt);
    }

    public ShareTail openTail() {
        return tails.openTail();
    }

    @Override
    public int account(int workerId) {
        return workers.get(workerId).account();
    }

    @Override
    public String name(int workerId) {
        return workers.get(workerId).name();
    }

    @Override
    public long firstSequence() {
        return 1;
    }

    @Override
    public JournalCursor readFrom(long sequence) {
        return new JournalCursor() {
            private int read = Math.toIntExact(sequence - 1);

            @Override
            public boolean next() {
                boolean found = read < records.size();
                read += found ? 1 : 0;
                return found;
            }

            @Override
            public RecordView record() {
                return records.get(read - 1);
            }

            @Override
            public void close() {
                // holds nothing
            }
        };
    }
}
