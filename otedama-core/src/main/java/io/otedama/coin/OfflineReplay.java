package io.otedama.coin;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.SnapshotMarks;
import io.otedama.chain.Hash256;
import io.otedama.error.JournalException;
import io.otedama.history.StatementEntries;
import io.otedama.history.StoreProjection;
import io.otedama.snapshot.CoinSnapshots;
import io.otedama.snapshot.StoredSnapshots;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.JournalSource;
import io.otedama.spi.LedgerSnapshot;
import io.otedama.spi.LedgerStore;
import io.otedama.spi.RecordView;
import io.otedama.spi.StoredEntry;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Recomputes a ledger from a journal, starting at its first record or at a snapshot, and verifies the digests stored
 * in the journal on the way. Each call makes an independent replay.
 */
public final class OfflineReplay {
    /** The number of records between progress reports. */
    private static final int PROGRESS_STEP = 65_536;

    private final JournalSource journal;
    private final @Nullable LedgerStore store;
    private final LongConsumer progress;
    private final Consumer<String> notes;

    /**
     * @param store the snapshot store, or null to replay without snapshots
     * @param notes receives notices about unusable snapshots and about a start after the first record
     */
    public OfflineReplay(
            JournalSource journal, @Nullable LedgerStore store, LongConsumer progress, Consumer<String> notes) {
        this.journal = journal;
        this.store = store;
        this.progress = progress;
        this.notes = notes;
    }

    /** Creates a replay that reports no progress and no notices. */
    public OfflineReplay(JournalSource journal, @Nullable LedgerStore store) {
        this(journal, store, sequence -> {}, note -> {});
    }

    /** Selects the valid snapshot from which the replay starts. */
    public enum Begin {
        /** The first record or, if it has been deleted, the newest snapshot. */
        NEWEST,
        /** The first record or, if it has been deleted, the oldest snapshot. */
        OLDEST,
        /** The newest snapshot, for when only the current ledger is needed. */
        LATEST
    }

    /**
     * Applies records until the journal ends or the stop condition holds. The caller closes the ledger.
     *
     * @param isEnough the stop condition, tested before the first record and after each one
     * @throws JournalException if the journal cannot be read, or starts too late for every snapshot
     * @throws IllegalStateException if a record contradicts the ledger; the message names the record and the difference
     */
    public Accounting run(Begin begin, Predicate<Accounting> isEnough) {
        return run(choose(begin), isEnough);
    }

    /** Returns the current ledger, starting from the newest snapshot. */
    public Accounting latest() {
        return run(Begin.LATEST, now -> false);
    }

    /**
     * Like {@link #run}, but starts from the newest valid snapshot that does not contain the block, if there is one.
     */
    public Accounting runFromBefore(Hash256 block, Predicate<Accounting> isEnough) {
        return newestBefore(books -> books.blocks().find(block) != null)
                .map(snapshot -> run(snapshot, isEnough))
                .orElseGet(() -> run(Begin.OLDEST, isEnough));
    }

    /** Returns the valid snapshots up to a record, newest first. Each is loaded lazily. */
    private Stream<LedgerSnapshot> good(long latest) {
        StoredSnapshots stored = new StoredSnapshots(store, journal, notes);
        return stored.sequences().stream()
                .filter(taken -> taken <= latest)
                .flatMap(taken -> stored.load(taken).stream());
    }

    /**
     * Returns the ledger as of a record, replayed from the newest valid snapshot before it.
     *
     * @param isEnough stops the replay earlier
     * @return empty if the journal no longer goes back far enough
     */
    Optional<Accounting> runTo(long sequence, Predicate<Accounting> isEnough) {
        Optional<LedgerSnapshot> begin = good(sequence).findFirst();
        return begin.isPresent() || (isWhole() && sequence >= journal.firstSequence())
                ? Optional.of(run(begin.orElse(null), isEnough.or(books -> books.lastSequence() >= sequence)))
                : Optional.empty();
    }

    /** Returns whether the journal still holds every record of this ledger. */
    private boolean isWhole() {
        return journal.firstSequence() == 1 || (store instanceof CoinSnapshots coin && coin.areYounger());
    }

    /** Like {@link #run}, but replays from the first record into the ledger of a new projection. */
    public Accounting run(StoreProjection projection, Predicate<Accounting> isEnough) {
        return run(projection.books(), projection::apply, null, isEnough);
    }

    /** Receives each record of a replay after the ledger has applied it. */
    public interface Observer {
        /**
         * @param entries the statement entries that the record caused
         */
        void afterRecord(Accounting books, RecordView record, List<StoredEntry> entries);
    }

    /** Replays all the remaining history, to the end of the journal. The caller closes the result. */
    public Accounting observe(Observer observer) {
        return observe(choose(Begin.OLDEST), observer);
    }

    /** Like {@link #observe(Observer)}, but starts at the newest snapshot from before an event, if there is one. */
    public Accounting observeFromBefore(Predicate<Accounting> hasHappened, Observer observer) {
        return newestBefore(hasHappened)
                .map(snapshot -> observe(snapshot, observer))
                .orElseGet(() -> observe(observer));
    }

    private Accounting observe(@Nullable LedgerSnapshot snapshot, Observer observer) {
        StatementEntries entries = new StatementEntries();
        Accounting books = new Accounting(journal, entries);
        Consumer<RecordView> apply = record -> {
            books.apply(record);
            observer.afterRecord(books, record, entries.take(record, books));
        };
        return run(books, apply, snapshot, now -> false);
    }

    private Optional<LedgerSnapshot> newestBefore(Predicate<Accounting> hasHappened) {
        return good(Long.MAX_VALUE)
                .filter(snapshot -> !holds(snapshot, hasHappened))
                .findFirst();
    }

    private boolean holds(LedgerSnapshot snapshot, Predicate<Accounting> condition) {
        try (Accounting books = new Accounting(journal)) {
            books.restore(snapshot.state());
            return condition.test(books);
        }
    }

    private Accounting run(@Nullable LedgerSnapshot snapshot, Predicate<Accounting> isEnough) {
        Accounting books = new Accounting(journal);
        return run(books, books::apply, snapshot, isEnough);
    }

    /** @param apply applies one record to the ledger */
    private Accounting run(
            Accounting books,
            Consumer<RecordView> apply,
            @Nullable LedgerSnapshot snapshot,
            Predicate<Accounting> isEnough) {
        try {
            if (snapshot != null) {
                books.restore(snapshot.state());
            }
            apply(books, apply, isEnough);
            checkOrigin(books, snapshot);
        } catch (RuntimeException e) {
            books.close();
            throw e;
        }
        books.refusals().forEach(notes);
        books.ledger().checkInvariant();
        books.credits().checkInvariant();
        return books;
    }

    private @Nullable LedgerSnapshot choose(Begin begin) {
        long first = journal.firstSequence();
        boolean isWhole = isWhole();
        if (isWhole && begin != Begin.LATEST) {
            return null;
        }
        StoredSnapshots stored = new StoredSnapshots(store, journal, notes);
        Optional<LedgerSnapshot> found = begin == Begin.OLDEST ? stored.oldest() : stored.newest();
        if (isWhole && found.isEmpty()) {
            return null;
        }
        LedgerSnapshot snapshot = found.orElseThrow(() -> new JournalException("the journal begins at record " + first
                + ", and there is no valid snapshot to start from. Restore the snapshots or the older segments"
                + " from a backup"));
        if (first != 1) {
            notes.accept("the journal begins at record " + first + "; replay starts from the snapshot of record "
                    + snapshot.sequence());
        }
        return snapshot;
    }

    private void apply(Accounting books, Consumer<RecordView> apply, Predicate<Accounting> isEnough) {
        long from = Math.max(journal.firstSequence(), books.lastSequence() + 1);
        SnapshotMarks marks = new SnapshotMarks(journal, from);
        marks.check(books);
        try (JournalCursor cursor = journal.readFrom(from)) {
            while (!isEnough.test(books) && cursor.next()) {
                apply.accept(cursor.record());
                marks.check(books);
                if (books.lastSequence() % PROGRESS_STEP == 0) {
                    progress.accept(books.lastSequence());
                }
            }
        }
    }

    private static void checkOrigin(Accounting books, @Nullable LedgerSnapshot snapshot) {
        if (snapshot != null
                && (!books.poolName().equals(snapshot.poolName())
                        || !books.genesis().equals(snapshot.genesis()))) {
            throw new IllegalStateException("the snapshot of record " + snapshot.sequence() + " belongs to pool \""
                    + snapshot.poolName() + "\" on the chain with genesis block " + snapshot.genesis()
                    + ", but the journal belongs to \"" + books.poolName() + "\" on " + books.genesis());
        }
    }
}
