package io.otedama.pipeline;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.MergedBooks;
import io.otedama.error.JournalException;
import io.otedama.spi.RecordType;
import io.otedama.spi.RecordView;
import io.otedama.spi.RegionBatchRecord;
import io.otedama.spi.ShareRecord;
import java.math.BigInteger;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The pipeline stage that applies durable journal records to the ledgers and runs ledger queries between records.
 *
 * <p>A share takes constant time, but a block, a payment or a query may visit every account. In a large ledger these
 * go to the {@link LedgerBacklog}, and so does everything after them until the backlog has caught up. Shares are
 * acknowledged meanwhile, since they are already durable. Records and queries reach the ledgers in journal order on
 * either thread, so the results are the same.
 */
final class AccountStage implements Stage {
    /** With fewer accounts, a pass over all of them takes less than a millisecond or two. */
    static final int LARGE_LEDGER_ACCOUNTS = 1_000;

    private static final int SHARES_PER_NOTICE = 1_024;

    private final Accounting accounting;
    private final List<MergedBooks> merged;
    private final LongConsumer retentionListener;
    private final Refusals rejections;
    private final LedgerBacklog backlog;
    private volatile LongConsumer recordListener = sequence -> {};

    /**
     * @param merged the ledgers of merge-mined chains; filled before the first event
     * @param retentionListener periodically receives the oldest journal sequence that the ledgers may need to read again
     * @param rejections is notified of the state of the payout reserve
     * @param onFailure stops the pipeline when a ledger throws on the backlog's thread
     */
    AccountStage(
            Accounting accounting,
            List<MergedBooks> merged,
            LongConsumer retentionListener,
            Refusals rejections,
            Consumer<Throwable> onFailure) {
        this.accounting = accounting;
        this.merged = merged;
        this.retentionListener = retentionListener;
        this.rejections = rejections;
        this.backlog = new LedgerBacklog(this::applyShare, onFailure);
        rejections.onRecord(accounting, null);
    }

    synchronized void addRecordListener(LongConsumer listener) {
        recordListener = recordListener.andThen(listener);
    }

    LedgerBacklog backlog() {
        return backlog;
    }

    @Override
    public void onEvent(ShareEvent event) {
        if (event.kind == ShareEvent.Kind.QUERY && event.query != null) {
            run(event.query, true, event.queryResult);
            return;
        }
        for (int i = 0; i < event.preceding.size(); i++) {
            RecordView record = event.preceding.get(i);
            announce(record);
            boolean belongsToShare = record.type() == RecordType.WORKER || record.type() == RecordType.BEST_SHARE;
            run(() -> applyPreceding(record, belongsToShare), !belongsToShare, null);
        }
        if (event.remote != null) {
            onRemote(event.remote);
        }
        if (event.journalSequence == 0) {
            return;
        }
        if (event.kind == ShareEvent.Kind.SHARE) {
            announce(event.shareRecord);
            onShare(event.shareRecord);
        } else if (event.record != null) {
            announce(event.record);
            onRecord(event, event.record);
        }
    }

    private void announce(RecordView record) {
        if (record.type() != RecordType.SHARE || record.sequence() % SHARES_PER_NOTICE == 0) {
            recordListener.accept(record.sequence());
        }
    }

    private void onRemote(RemoteBatch batch) {
        boolean isBacklog = false;
        for (RemoteBatch.Item item : batch.journaledItems()) {
            RecordView record = item.record();
            announce(record);
            if (record instanceof ShareRecord share) {
                onShare(share);
            } else {
                isBacklog |= record instanceof RegionBatchRecord frame && frame.backlogHeight() > 0;
                boolean changesBalances = isBacklog && record instanceof RegionBatchRecord;
                run(() -> applyPreceding(record, !changesBalances), changesBalances, null);
            }
        }
    }

    private void onShare(ShareRecord share) {
        if (isDeferred(share.isBlock())) {
            backlog.add(share);
        } else {
            applyShare(share);
        }
    }

    private void onRecord(ShareEvent event, RecordView record) {
        CompletableFuture<Long> recorded = event.recorded;
        BigInteger admittedBefore = event.admittedBefore;
        if (!isDeferred(true)) {
            applyRecord(record, admittedBefore, recorded);
        } else if (recorded == null || record.type() == RecordType.JOB) {
            // The ledger never rejects a job, so miners need not wait for the ledger to get work.
            backlog.add(() -> applyRecord(record, admittedBefore, null), null);
        } else {
            event.recorded = null; // Otherwise the reply stage would confirm a record that the ledger may still reject.
            backlog.add(
                    () -> {
                        applyRecord(record, admittedBefore, recorded);
                        recorded.complete(record.sequence());
                    },
                    recorded);
        }
    }

    private void run(Runnable work, boolean mayBeSlow, @Nullable CompletableFuture<?> result) {
        if (isDeferred(mayBeSlow)) {
            backlog.add(work, result);
        } else {
            work.run();
        }
    }

    /**
     * Whether work must go to the backlog. The ledgers are read only after checking that the backlog's thread does not
     * own them.
     */
    private boolean isDeferred(boolean mayBeSlow) {
        return !backlog.isEmpty() || (mayBeSlow && hasLargeLedger());
    }

    private boolean hasLargeLedger() {
        return isLarge(accounting) || merged.stream().anyMatch(mergedLedger -> isLarge(mergedLedger.books()));
    }

    private static boolean isLarge(Accounting accounting) {
        return accounting.accounts().size() >= LARGE_LEDGER_ACCOUNTS;
    }

    private void applyShare(ShareRecord share) {
        apply(share);
        rejections.onShare(accounting);
    }

    private void applyPreceding(RecordView record, boolean belongsToShare) {
        apply(record);
        if (belongsToShare) {
            rejections.onShare(accounting);
        } else {
            rejections.onRecord(accounting, null);
        }
    }

    /**
     * Applies a record to all ledgers.
     *
     * @param recorded completed exceptionally if a ledger rejects the record
     */
    private void applyRecord(
            RecordView record, @Nullable BigInteger admittedBefore, @Nullable CompletableFuture<Long> recorded) {
        apply(record);
        if (recorded != null && isRejected(record.sequence())) {
            recorded.completeExceptionally(new JournalException("the ledger rejected the journal record"));
        }
        if (record.type() == RecordType.JOB) {
            retentionListener.accept(retainFrom());
        }
        rejections.onRecord(accounting, admittedBefore);
    }

    private void apply(RecordView record) {
        accounting.apply(record);
        for (int i = 0; i < merged.size(); i++) { // An indexed loop avoids allocating an iterator for each share.
            merged.get(i).apply(record);
        }
    }

    private boolean isRejected(long sequence) {
        return accounting.isRefused(sequence)
                || merged.stream().anyMatch(mergedLedger -> mergedLedger.books().isRefused(sequence));
    }

    private long retainFrom() {
        return merged.stream()
                .mapToLong(mergedLedger -> mergedLedger.books().retainFrom())
                .reduce(accounting.retainFrom(), Math::min);
    }
}
