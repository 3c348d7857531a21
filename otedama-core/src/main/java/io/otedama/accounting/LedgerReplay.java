package io.otedama.accounting;

import io.otedama.ledger.PostingListener;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.JournalSource;
import io.otedama.spi.RecordView;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Advances a ledger by applying journal records to it. It starts at the record after the ledger's last one, or at the
 * journal's first record if that is later.
 *
 * <pre>{@code
 * try (LedgerReplay replay = LedgerReplay.from(journal, snapshot.state()).observing(record -> ...)) {
 *     replay.advanceTo(sequence);
 *     return replay.accounting().state();
 * }
 * }</pre>
 *
 * <p>Configure a replay before it first advances. It may advance several times, and holds a journal cursor only while
 * it does. Closing it only closes the ledger, so a caller that keeps the ledger closes that instead. It allocates
 * nothing per record, and cannot continue after an exception. Not thread-safe.
 */
public final class LedgerReplay implements AutoCloseable {
    private final JournalSource journal;
    private final Accounting accounting;
    private Consumer<RecordView> apply = this::applyToLedger;
    private Consumer<RecordView> observer = record -> {};
    private boolean mayReread;
    private boolean verifiesDigests;

    /** The sequence of the next record to read. */
    private long next;

    /** Creates a replay into an existing ledger. */
    public LedgerReplay(JournalSource journal, Accounting accounting) {
        this.journal = journal;
        this.accounting = accounting;
        this.next = Math.max(journal.firstSequence(), accounting.lastSequence() + 1);
    }

    /**
     * Creates a replay into a new ledger.
     *
     * @param state a result of {@link Accounting#state}, or null to start with an empty ledger
     */
    public static LedgerReplay from(JournalSource journal, byte @Nullable [] state) {
        return from(journal, state, PostingListener.NONE);
    }

    /** Like {@link #from(JournalSource, byte[])}, and reports the ledger's postings. */
    public static LedgerReplay from(JournalSource journal, byte @Nullable [] state, PostingListener postings) {
        return new LedgerReplay(
                journal,
                state == null ? new Accounting(journal, postings) : Accounting.restored(journal, state, postings));
    }

    /**
     * Creates a replay of as much history as the journal still has. Check {@link #hasGap} before advancing it.
     *
     * @param oldestState loads the oldest usable ledger state; called only if the journal is pruned
     */
    public static LedgerReplay fromOldest(
            JournalSource journal, Supplier<Optional<byte[]>> oldestState, PostingListener postings) {
        return from(journal, journal.firstSequence() > 1 ? oldestState.get().orElse(null) : null, postings);
    }

    /**
     * Starts reading at this record, which may be older than the ledger. Records that the ledger already includes are
     * observed, but not applied again.
     */
    public LedgerReplay readingFrom(long sequence) {
        next = sequence;
        mayReread = true;
        return this;
    }

    /** Adds an observer, which receives each record once the ledger includes it, after any earlier observers. */
    public LedgerReplay observing(Consumer<RecordView> afterRecord) {
        observer = observer.andThen(afterRecord);
        return this;
    }

    /**
     * Leaves it to the caller to apply each record, for example to inspect the ledger both before and after.
     *
     * @param step receives every record that is read, and must apply those that the ledger lacks
     */
    public LedgerReplay applyingWith(Consumer<RecordView> step) {
        apply = step;
        return this;
    }

    /**
     * Compares the ledger with the digests in all SNAPSHOT records on the way. This costs a scan of the rest of the
     * journal, without its shares, each time the replay advances.
     */
    public LedgerReplay verifyingDigests() {
        verifiesDigests = true;
        return this;
    }

    /** Returns whether records are missing between the ledger's last record and the next one to read. */
    public boolean hasGap() {
        return accounting.lastSequence() + 1 < next;
    }

    /**
     * Reads up to and including a record. Does not open the journal if that record has been read.
     *
     * @return false if the journal ends before it
     */
    public boolean advanceTo(long sequence) {
        if (next <= sequence) {
            advance(() -> next > sequence);
        }
        return next > sequence;
    }

    /** Reads up to the last durable record. */
    public void advanceToEnd() {
        advance(() -> false);
    }

    /** Reads until the journal ends or the condition holds. It is tested before the first record and after each one. */
    public void advanceUntil(Predicate<Accounting> shouldStop) {
        advance(() -> shouldStop.test(accounting));
    }

    private void advance(BooleanSupplier shouldStop) {
        Runnable verify = verifiesDigests ? digestCheck() : () -> {};
        verify.run();
        try (JournalCursor cursor = journal.readFrom(next)) {
            while (!shouldStop.getAsBoolean() && cursor.next()) {
                RecordView record = cursor.record();
                next = record.sequence() + 1;
                apply.accept(record);
                observer.accept(record);
                verify.run();
            }
        }
    }

    private Runnable digestCheck() {
        SnapshotMarks marks = new SnapshotMarks(journal, Math.max(next, accounting.lastSequence() + 1));
        return () -> marks.check(accounting);
    }

    private void applyToLedger(RecordView record) {
        // Unless the caller asked for older records, a repeated one is damage, which the ledger reports.
        if (!mayReread || record.sequence() > accounting.lastSequence()) {
            accounting.apply(record);
        }
    }

    public Accounting accounting() {
        return accounting;
    }

    /** Closes the ledger, which can still be queried. */
    @Override
    public void close() {
        accounting.close();
    }
}
