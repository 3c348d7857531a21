package io.otedama.pipeline;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.MergedBooks;
import io.otedama.error.JournalException;
import io.otedama.spi.RecordType;
import io.otedama.spi.RecordView;
import java.util.List;
import java.util.function.LongConsumer;

/**
 * The pipeline stage that applies durable journal records to the ledgers and runs ledger queries between records.
 */
final class AccountStage implements Stage {
    private final Accounting accounting;
    private final List<MergedBooks> merged;
    private final LongConsumer retain;
    private final Refusals refusals;

    /**
     * @param merged the ledgers of merge-mined chains; filled before the first event
     * @param retain periodically receives the oldest journal sequence that the ledgers may need to read again
     * @param refusals is notified of the state of the payout reserve
     */
    AccountStage(Accounting accounting, List<MergedBooks> merged, LongConsumer retain, Refusals refusals) {
        this.accounting = accounting;
        this.merged = merged;
        this.retain = retain;
        this.refusals = refusals;
        refusals.onBooks(accounting, false);
    }

    @Override
    public void onEvent(ShareEvent event) {
        if (event.kind == ShareEvent.Kind.QUERY && event.query != null) {
            event.query.run();
            return;
        }
        for (int i = 0; i < event.preceding.size(); i++) {
            apply(event.preceding.get(i));
        }
        if (event.journalSequence != 0) {
            RecordView record = event.kind == ShareEvent.Kind.SHARE ? event.shareRecord : event.record;
            if (record != null) {
                apply(record);
                if (event.recorded != null && isRefused(event.journalSequence)) {
                    event.recorded.completeExceptionally(
                            new JournalException("the ledger rejected the journal record"));
                }
                if (record.type() == RecordType.JOB) {
                    retain.accept(retainFrom());
                }
            }
        }
        refusals.onBooks(accounting, event.kind == ShareEvent.Kind.SHARE);
    }

    private void apply(RecordView record) {
        accounting.apply(record);
        for (int i = 0; i < merged.size(); i++) { // an iterator for each share would be garbage
            merged.get(i).apply(record);
        }
    }

    private boolean isRefused(long sequence) {
        return accounting.isRefused(sequence)
                || merged.stream().anyMatch(other -> other.books().isRefused(sequence));
    }

    private long retainFrom() {
        return merged.stream()
                .mapToLong(other -> other.books().retainFrom())
                .reduce(accounting.retainFrom(), Math::min);
    }
}
