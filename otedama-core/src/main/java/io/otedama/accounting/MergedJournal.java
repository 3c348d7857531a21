package io.otedama.accounting;

import io.otedama.spi.FundsRecord;
import io.otedama.spi.JournalBackup;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.JournalSource;
import io.otedama.spi.MergedName;
import io.otedama.spi.MergedRecord;
import io.otedama.spi.PaymentNoteRecord;
import io.otedama.spi.ReconciliationRecord;
import io.otedama.spi.RecordType.Coins;
import io.otedama.spi.RecordView;
import io.otedama.spi.ShareRecord;
import io.otedama.spi.WorkerRecord;

/**
 * A view of the pool's journal as the journal of one merge-mined chain, from which that chain's ledger can be
 * computed. It has one record for each of the pool's, so both ledgers share sequence numbers. Thread-safe; its cursors
 * are not.
 *
 * <pre>
 *   FUNDS, notes     unchanged if {@linkplain #concernsAllCoins they concern all coins}
 *   RECONCILIATION   the same
 *   SHARE            unchanged, but never marked as a block
 *   WORKER           with its registered name, or else the address that it named for this chain, if any
 *   MERGED           the wrapped record, if it belongs to this chain
 *   other types      unchanged if they are for {@linkplain Coins#ALL all coins}; with the same jobs, a
 *                    payout window is as long as the pool's own
 *   everything else  a MERGED record, which the ledger skips
 * </pre>
 *
 * @param chain the chain's name in {@link MergedRecord}s
 * @param ticker the chain's ticker in worker names
 */
public record MergedJournal(JournalSource pool, String chain, String ticker) implements JournalSource {
    /** Translates a record of the pool's journal into its equivalent for this chain. */
    RecordView translate(RecordView record) {
        return switch (record.type()) {
            case SHARE -> share(record);
            case WORKER -> worker(record);
            case MERGED -> {
                MergedRecord merged = MergedRecord.of(record);
                yield merged.chain().equals(chain) ? merged.record() : record;
            }
            default -> record.type().coins() == Coins.ALL || concernsAllCoins(record) ? record : foreign(record);
        };
    }

    /** Returns whether a record is about the continuous backup's end or lost shares, and so belongs to no single coin. */
    public static boolean concernsAllCoins(RecordView record) {
        return switch (record.type()) {
            case FUNDS -> FundsRecord.of(record).kind() == FundsRecord.Kind.RUN_CUT;
            case PAYMENT_NOTE -> PaymentNoteRecord.of(record).isLogCut();
            case RECONCILIATION -> ReconciliationRecord.of(record).isLostWork();
            default -> false;
        };
    }

    /** Returns a record with the same sequence that every ledger skips. */
    static RecordView foreign(RecordView record) {
        MergedRecord other = MergedRecord.of("", record);
        other.assignSequence(record.sequence());
        return other;
    }

    private static RecordView share(RecordView record) {
        ShareRecord share = record instanceof ShareRecord shareRecord ? shareRecord : ShareRecord.of(record);
        return share.isBlock() ? share.copyWithoutFlags() : record;
    }

    private RecordView worker(RecordView record) {
        WorkerRecord worker = WorkerRecord.of(record);
        String account = worker.isRegistered() ? worker.account() : MergedName.account(worker.workerName(), ticker);
        if (account.isEmpty()) {
            return foreign(record);
        }

        WorkerRecord translated = WorkerRecord.of(
                worker.epochMillis(), worker.workerId(), worker.workerName(), account, worker.isRegistered());
        translated.assignSequence(worker.sequence());
        return translated;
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
    public long restoredSequence() {
        return pool.restoredSequence();
    }

    @Override
    public JournalBackup backup() {
        return pool.backup();
    }

    @Override
    public boolean isPoolPaid() {
        return false;
    }

    private final class Cursor implements JournalCursor {
        private final JournalCursor delegate;
        private final RecordView view = new RecordView();

        private Cursor(JournalCursor delegate) {
            this.delegate = delegate;
        }

        @Override
        public boolean next() {
            if (!delegate.next()) {
                return false;
            }
            view.wrap(translate(delegate.record()));
            return true;
        }

        @Override
        public RecordView record() {
            return view;
        }

        @Override
        public void close() {
            delegate.close();
        }
    }
}
