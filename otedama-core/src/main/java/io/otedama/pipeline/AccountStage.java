package io.otedama.pipeline;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.MergedBooks;
import io.otedama.error.JournalException;
import io.otedama.spi.RecordType;
import io.otedama.spi.RecordView;
import java.util.List;
import java.util.function.LongConsumer;

/**
 * Applies what is durable to the books; runs queries between two records.
 *
 * @param merged books of other chains that go by the same records; filled before the first event
 * @param retain told from time to time what is the first sequence that the books may want to read again
 * @param refusals told of the reserve
 */
record AccountStage(Accounting accounting, List<MergedBooks> merged, LongConsumer retain, Refusals refusals)
        implements Stage {
    AccountStage {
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
                    event.recorded.completeExceptionally(new JournalException("the books do not take the record"));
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
