package io.otedama.accounting;

import io.otedama.spi.JournalCursor;
import io.otedama.spi.JournalSource;
import io.otedama.spi.MergedName;
import io.otedama.spi.MergedRecord;
import io.otedama.spi.RecordView;
import io.otedama.spi.ShareRecord;
import io.otedama.spi.WorkerRecord;

/**
 * The journal of a chain that is mined along, as the pool's journal has it: the same shares, and what {@link MergedRecord}s say of the
 * chain. Whoever reads it can recompute the books of that chain. Any thread; each cursor one.
 *
 * <pre>
 *   BOOT, JOB        as they are: a window is as long as the pool's own
 *   SHARE            as it is, but no block of this chain
 *   WORKER           for the account that its name gives it on this chain, if any
 *   MERGED           the record in it, when it is about this chain
 *   everything else  is about another chain: a MERGED record, which books pass over
 * </pre>
 *
 * <p>There is a record for each of the pool's, so that both books are always as of the same one.
 *
 * @param chain name of the chain in {@link MergedRecord}s
 * @param ticker of the chain in the names of workers
 */
public record MergedJournal(JournalSource pool, String chain, String ticker) implements JournalSource {
    /** What a record of the pool's journal is here. */
    RecordView translate(RecordView record) {
        return switch (record.type()) {
            case BOOT, JOB -> record;
            case SHARE -> share(record);
            case WORKER -> worker(record);
            case MERGED -> {
                MergedRecord merged = (MergedRecord) new MergedRecord().wrap(record);
                yield merged.chain().equals(chain) ? merged.record() : record;
            }
            default -> foreign(record);
        };
    }

    private static RecordView foreign(RecordView record) {
        MergedRecord other = MergedRecord.of("", record);
        other.assignSequence(record.sequence());
        return other;
    }

    private static RecordView share(RecordView record) {
        ShareRecord share = record instanceof ShareRecord fresh ? fresh : (ShareRecord) new ShareRecord().wrap(record);
        return share.isBlock() ? share.copyWithoutFlags() : record;
    }

    private RecordView worker(RecordView record) {
        WorkerRecord worker = (WorkerRecord) new WorkerRecord().wrap(record);
        String account = MergedName.account(worker.workerName(), ticker);
        if (account.isEmpty()) {
            return foreign(record);
        }

        WorkerRecord here = WorkerRecord.of(worker.epochMillis(), worker.workerId(), worker.workerName(), account);
        here.assignSequence(worker.sequence());
        return here;
    }

    @Override
    public JournalCursor readFrom(long sequence) {
        return new Cursor(pool.readFrom(sequence));
    }

    @Override
    public JournalCursor readWithoutShares(long sequence) {
        return new Cursor(pool.readWithoutShares(sequence));
    }

    @Override
    public long firstSequence() {
        return pool.firstSequence();
    }

    @Override
    public boolean isPoolPaid() {
        return false;
    }

    private final class Cursor implements JournalCursor {
        private final JournalCursor all;
        private final RecordView view = new RecordView();

        private Cursor(JournalCursor all) {
            this.all = all;
        }

        @Override
        public boolean next() {
            if (!all.next()) {
                return false;
            }
            view.wrap(translate(all.record()));
            return true;
        }

        @Override
        public RecordView record() {
            return view;
        }

        @Override
        public void close() {
            all.close();
        }
    }
}
