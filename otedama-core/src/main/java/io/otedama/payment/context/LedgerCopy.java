package io.otedama.payment.context;

import io.otedama.accounting.Accounting;
import io.otedama.error.JournalException;
import io.otedama.pipeline.BooksGate;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.JournalSource;
import io.otedama.spi.RecordView;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A disposable copy of one coin's ledger. Records that are written to it stay in memory, and its journal shows them
 * after the real records up to the moment of the copy. Not thread-safe.
 */
public final class LedgerCopy implements BooksGate, AutoCloseable {
    private final JournalSource original;
    private final JournalSource journal = new ExtendedJournal();
    private final List<RecordView> written = new ArrayList<>();
    private final Accounting accounting;
    private final long lastOriginalSequence;

    /** @param state the result of {@link Accounting#state} */
    LedgerCopy(JournalSource original, byte[] state) {
        this.original = original;
        this.accounting = Accounting.restored(original, state);
        this.lastOriginalSequence = accounting.lastSequence();
    }

    @Override
    public CompletableFuture<Long> publish(RecordView record) {
        long sequence = accounting.lastSequence() + 1;
        record.assignSequence(sequence);
        accounting.apply(record);
        written.add(record);
        return accounting.isRefused(sequence)
                ? CompletableFuture.failedFuture(
                        new JournalException("the ledger rejects this " + record.type() + " record"))
                : CompletableFuture.completedFuture(sequence);
    }

    @Override
    public <T extends @Nullable Object> CompletableFuture<T> query(Function<Accounting, T> query) {
        return CompletableFuture.completedFuture(query.apply(accounting));
    }

    @Override
    public JournalSource journal() {
        return journal;
    }

    /** Returns the records that were written to this copy, oldest first. */
    public List<RecordView> written() {
        return List.copyOf(written);
    }

    @Override
    public void close() {
        accounting.close();
    }

    private final class ExtendedJournal implements JournalSource {
        @Override
        public JournalCursor readFrom(long sequence) {
            return new Cursor(sequence, sequence > lastOriginalSequence ? null : original.readFrom(sequence));
        }

        @Override
        public JournalCursor readWithoutShares(long sequence) {
            return new Cursor(sequence, sequence > lastOriginalSequence ? null : original.readWithoutShares(sequence));
        }

        @Override
        public long firstSequence() {
            return original.firstSequence();
        }

        @Override
        public long restoredSequence() {
            return original.restoredSequence();
        }

        @Override
        public boolean isPoolPaid() {
            return original.isPoolPaid();
        }
    }

    private final class Cursor implements JournalCursor {
        private final RecordView view = new RecordView();

        /** Null once the original records have been read. */
        private @Nullable JournalCursor originals;

        private long nextWritten;

        Cursor(long sequence, @Nullable JournalCursor originals) {
            this.originals = originals;
            this.nextWritten = Math.max(0, sequence - lastOriginalSequence - 1);
        }

        @Override
        public boolean next() {
            if (originals != null && originals.next() && originals.record().sequence() <= lastOriginalSequence) {
                view.wrap(originals.record());
                return true;
            }
            close();
            if (nextWritten >= written.size()) {
                return false;
            }
            view.wrap(written.get((int) nextWritten++));
            return true;
        }

        @Override
        public RecordView record() {
            return view;
        }

        @Override
        public void close() {
            if (originals != null) {
                originals.close();
                originals = null;
            }
        }
    }
}
