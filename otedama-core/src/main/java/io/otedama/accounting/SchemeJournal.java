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

/**
 * A list of journal records that a payout book reads through the engine's own tail, for the contract tests of
 * payout schemes. Not thread-safe.
 */
public final class SchemeJournal implements JournalSource, ShareOwners {
    /** The account of the shares appended after {@link #replaceScheme()}. */
    public static final int LATER = ReplacedScheme.LATER_SHARES_ACCOUNT;

    private final List<RecordView> records = new ArrayList<>();

    /** Indexed by worker ID. */
    private final List<Worker> workers = new ArrayList<>();

    private final SchemeTails tails =
            new SchemeTails(new SchemeTails.Source(this, this, new PayoutPauses(), new TailReader()), 0);
    private final CreditedShare credited = new CreditedShare(this::keptName);
    private final CreditedShare later = new CreditedShare();
    private long replacedAt = Long.MAX_VALUE;

    public SchemeJournal() {}

    /** Returns a journal with the same records and no open tails. */
    public SchemeJournal copy() {
        SchemeJournal copy = new SchemeJournal();
        copy.records.addAll(records);
        copy.workers.addAll(workers);
        copy.replacedAt = replacedAt;
        copy.tails.setLastOwnShare(replacedAt);
        return copy;
    }

    /** Gives the worker a new ID, and appends the worker record for it. */
    public void introduce(Worker worker, long millis) {
        workers.add(worker);
        append(new WorkerRecord()
                .encode(LittleEndian.bytes(512), millis, workers.size() - 1, worker.name(), "account"));
    }

    /** Appends a share, and returns it as a payout book receives it. The returned object is reused. */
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

    /** Replaces the scheme, so that later shares show neither account nor worker. */
    public void replaceScheme() {
        replacedAt = records.size();
        tails.setLastOwnShare(replacedAt);
    }

    public ShareTail openTail() {
        return tails.openTail();
    }

    @Override
    public int account(int workerId) {
        return workers.get(workerId).account();
    }

    @Override
    public String keptName(int workerId) {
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
                // There is nothing to release.
            }
        };
    }
}
