package io.otedama.coin;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.SnapshotMarks;
import io.otedama.chain.Hash256;
import io.otedama.error.JournalException;
import io.otedama.history.StatementEntries;
import io.otedama.history.StoreProjection;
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
    private final Consumer<String> notices;

    /**
     * @param store the snapshot store, or null to replay without snapshots
     * @param notices receives notices about unusable snapshots and about a start after the first record
     */
    public OfflineReplay(
            JournalSource journal, @Nullable LedgerStore store, LongConsumer progress, Consumer<String> notices) {
        this.journal = journal;
        this.store = store;
        this.progress = progress;
        this.notices = notices;
    }

    /** Creates a replay that reports no progress and no notices. */
    public OfflineReplay(JournalSource journal, @Nullable LedgerStore store) {
        this(journal, store, sequence -> {}, note -> {});
    }

    /** Selects the valid snapshot from which the replay starts. */
    public enum StartPoint {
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
     * @param shouldStop the stop condition, tested before the first record and after each one
     * @throws JournalException if the journal cannot be read, or starts too late for every snapshot
     * @throws IllegalStateException if a record contradicts the ledger; the message names the record and the difference
     */
    public Accounting run(StartPoint start, Predicate<Accounting> shouldStop) {
        return run(chooseSnapshot(start), shouldStop);
    }

    /** Returns the current ledger, starting from the newest snapshot. */
    public Accounting latest() {
        return run(StartPoint.LATEST, state -> false);
    }

    /**
     * Like {@link #run}, but starts from the newest valid snapshot that does not contain the block, if there is one.
     */
    public Accounting runFromBefore(Hash256 block, Predicate<Accounting> shouldStop) {
        return newestBefore(accounting -> accounting.blocks().find(block) != null)
                .map(snapshot -> run(snapshot, shouldStop))
                .orElseGet(() -> run(StartPoint.OLDEST, shouldStop));
    }

    /** Returns the valid snapshots up to a record, newest first. Each is loaded lazily. */
    private Stream<LedgerSnapshot> validSnapshots(long latest) {
        StoredSnapshots stored = new StoredSnapshots(store, journal, notices);
        return stored.sequences().stream()
                .filter(snapshotSequence -> snapshotSequence <= latest)
                .flatMap(snapshotSequence -> stored.load(snapshotSequence).stream());
    }

    /**
     * Returns the ledger as of a record, replayed from the newest valid snapshot before it.
     *
     * @param shouldStop stops the replay earlier
     * @return empty if the journal no longer goes back far enough
     */
    Optional<Accounting> runTo(long sequence, Predicate<Accounting> shouldStop) {
        Optional<LedgerSnapshot> start = validSnapshots(sequence).findFirst();
        return start.isPresent() || (isComplete() && sequence >= journal.firstSequence())
                ? Optional.of(
                        run(start.orElse(null), shouldStop.or(accounting -> accounting.lastSequence() >= sequence)))
                : Optional.empty();
    }

    /** Returns whether the journal still holds every record of this ledger. */
    private boolean isComplete() {
        return StoredSnapshots.hasWholeHistory(journal, store);
    }

    /** Like {@link #run}, but replays from the first record into the ledger of a new projection. */
    public Accounting run(StoreProjection projection, Predicate<Accounting> shouldStop) {
        return run(projection.accounting(), projection::apply, null, shouldStop);
    }

    /** Receives each record of a replay after the ledger has applied it. */
    public interface Observer {
        /**
         * @param entries the statement entries that the record caused
         */
        void afterRecord(Accounting accounting, RecordView record, List<StoredEntry> entries);
    }

    /** Replays all the remaining history, to the end of the journal. The caller closes the result. */
    public Accounting observe(Observer observer) {
        return observe(chooseSnapshot(StartPoint.OLDEST), observer);
    }

    /** Like {@link #observe(Observer)}, but starts at the newest snapshot from before an event, if there is one. */
    public Accounting observeFromBefore(Predicate<Accounting> hasHappened, Observer observer) {
        return newestBefore(hasHappened)
                .map(snapshot -> observe(snapshot, observer))
                .orElseGet(() -> observe(observer));
    }

    private Accounting observe(@Nullable LedgerSnapshot snapshot, Observer observer) {
        StatementEntries entries = new StatementEntries();
        Accounting accounting = new Accounting(journal, entries);
        Consumer<RecordView> apply = record -> {
            accounting.apply(record);
            observer.afterRecord(accounting, record, entries.take(record, accounting));
        };
        return run(accounting, apply, snapshot, state -> false);
    }

    private Optional<LedgerSnapshot> newestBefore(Predicate<Accounting> hasHappened) {
        return validSnapshots(Long.MAX_VALUE)
                .filter(snapshot -> !holds(snapshot, hasHappened))
                .findFirst();
    }

    private boolean holds(LedgerSnapshot snapshot, Predicate<Accounting> condition) {
        try (Accounting accounting = new Accounting(journal)) {
            accounting.restore(snapshot.state());
            return condition.test(accounting);
        }
    }

    private Accounting run(@Nullable LedgerSnapshot snapshot, Predicate<Accounting> shouldStop) {
        Accounting accounting = new Accounting(journal);
        return run(accounting, accounting::apply, snapshot, shouldStop);
    }

    /** @param apply applies one record to the ledger */
    private Accounting run(
            Accounting accounting,
            Consumer<RecordView> apply,
            @Nullable LedgerSnapshot snapshot,
            Predicate<Accounting> shouldStop) {
        try {
            if (snapshot != null) {
                accounting.restore(snapshot.state());
            }
            apply(accounting, apply, shouldStop);
            checkOrigin(accounting, snapshot);
        } catch (RuntimeException e) {
            accounting.close();
            throw e;
        }
        accounting.refusals().forEach(notices);
        accounting.ledger().checkInvariant();
        accounting.credits().checkInvariant();
        return accounting;
    }

    private @Nullable LedgerSnapshot chooseSnapshot(StartPoint start) {
        long first = journal.firstSequence();
        boolean isComplete = isComplete();
        if (isComplete && start != StartPoint.LATEST) {
            return null;
        }
        StoredSnapshots stored = new StoredSnapshots(store, journal, notices);
        Optional<LedgerSnapshot> found = start == StartPoint.OLDEST ? stored.oldest() : stored.newest();
        if (isComplete && found.isEmpty()) {
            return null;
        }
        LedgerSnapshot snapshot = found.orElseThrow(() -> new JournalException("the journal begins at record " + first
                + ", and there is no valid snapshot to start from. Restore the snapshots or the older segments"
                + " from a backup"));
        if (first != 1) {
            notices.accept("the journal begins at record " + first + "; replay starts from the snapshot of record "
                    + snapshot.sequence());
        }
        return snapshot;
    }

    private void apply(Accounting accounting, Consumer<RecordView> apply, Predicate<Accounting> shouldStop) {
        long from = Math.max(journal.firstSequence(), accounting.lastSequence() + 1);
        SnapshotMarks marks = new SnapshotMarks(journal, from);
        marks.check(accounting);
        try (JournalCursor cursor = journal.readFrom(from)) {
            while (!shouldStop.test(accounting) && cursor.next()) {
                apply.accept(cursor.record());
                marks.check(accounting);
                if (accounting.lastSequence() % PROGRESS_STEP == 0) {
                    progress.accept(accounting.lastSequence());
                }
            }
        }
    }

    private static void checkOrigin(Accounting accounting, @Nullable LedgerSnapshot snapshot) {
        if (snapshot != null
                && (!accounting.poolName().equals(snapshot.poolName())
                        || !accounting.genesis().equals(snapshot.genesis()))) {
            throw new IllegalStateException("the snapshot of record " + snapshot.sequence() + " belongs to pool \""
                    + snapshot.poolName() + "\" on the chain with genesis block " + snapshot.genesis()
                    + ", but the journal belongs to \"" + accounting.poolName() + "\" on " + accounting.genesis());
        }
    }
}
