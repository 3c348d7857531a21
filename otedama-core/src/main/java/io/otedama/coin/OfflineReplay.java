package io.otedama.coin;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.LedgerReplay;
import io.otedama.chain.Hash256;
import io.otedama.error.JournalException;
import io.otedama.history.StatementEntries;
import io.otedama.history.StoreProjection;
import io.otedama.ledger.PostingListener;
import io.otedama.snapshot.StoredSnapshots;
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
 * in the journal on the way. Each call makes an independent replay, and the caller closes the resulting ledger.
 *
 * <p>A replay throws {@link JournalException} if the journal cannot be read, or starts too late for every snapshot. It
 * throws {@link IllegalStateException} if a record contradicts the ledger; the message names the record and the
 * difference.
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

    /** Returns the ledger state of the oldest snapshot from which the journal can be replayed. */
    public Optional<byte[]> oldestState() {
        return new StoredSnapshots(store, journal, notices).oldest().map(LedgerSnapshot::state);
    }

    /** Returns the ledger state of the newest valid snapshot from before an event. */
    Optional<byte[]> stateBefore(Predicate<Accounting> hasHappened) {
        return newestBefore(hasHappened).map(LedgerSnapshot::state);
    }

    /** Returns the current ledger, starting from the newest snapshot if there is one. */
    public Accounting latest() {
        boolean isComplete = isComplete();
        Optional<LedgerSnapshot> newest = snapshots().newest();
        return run(isComplete && newest.isEmpty() ? null : requireStart(newest), accounting -> false);
    }

    /** Returns the current ledger, starting from the first record or, if that is deleted, from the newest snapshot. */
    public Accounting wholeOrLatest() {
        return run(isComplete() ? null : requireStart(snapshots().newest()), accounting -> false);
    }

    /**
     * Applies records until the journal ends or the stop condition holds, starting from the first record or, if that is
     * deleted, from the oldest snapshot.
     *
     * @param shouldStop the stop condition, tested before the first record and after each one
     */
    public Accounting run(Predicate<Accounting> shouldStop) {
        return run(oldestStart(), shouldStop);
    }

    /**
     * Like {@link #run(Predicate)}, but starts from the newest valid snapshot that does not contain the block, if
     * there is one.
     */
    public Accounting runFromBefore(Hash256 block, Predicate<Accounting> shouldStop) {
        return newestBefore(accounting -> accounting.blocks().find(block) != null)
                .map(snapshot -> run(snapshot, shouldStop))
                .orElseGet(() -> run(shouldStop));
    }

    /** Returns the valid snapshots up to a record, newest first. Each is loaded lazily. */
    private Stream<LedgerSnapshot> validSnapshots(long latest) {
        StoredSnapshots stored = snapshots();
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

    /** Returns the digest of the ledger that {@link #runTo} gives. */
    public Optional<Hash256> digestAt(long sequence) {
        return runTo(sequence, accounting -> false).map(accounting -> {
            try (accounting) {
                return accounting.digest();
            }
        });
    }

    /** Returns whether the journal still holds every record of this ledger. */
    private boolean isComplete() {
        return StoredSnapshots.hasWholeHistory(journal, store);
    }

    /** Like {@link #run(Predicate)}, but replays from the first record into the ledger of a new projection. */
    public Accounting run(StoreProjection projection, Predicate<Accounting> shouldStop) {
        return advanceAndVerify(
                new LedgerReplay(journal, projection.accounting()).applyingWith(projection::apply), null, shouldStop);
    }

    /** Receives each record of a replay after the ledger has applied it. */
    public interface Observer {
        /**
         * @param entries the statement entries that the record caused
         */
        void afterRecord(Accounting accounting, RecordView record, List<StoredEntry> entries);
    }

    /** Replays all the remaining history, to the end of the journal. */
    public Accounting observe(Observer observer) {
        return observe(oldestStart(), observer);
    }

    /** Like {@link #observe(Observer)}, but starts at the newest snapshot from before an event, if there is one. */
    public Accounting observeFromBefore(Predicate<Accounting> hasHappened, Observer observer) {
        return newestBefore(hasHappened)
                .map(snapshot -> observe(snapshot, observer))
                .orElseGet(() -> observe(observer));
    }

    private Accounting observe(@Nullable LedgerSnapshot snapshot, Observer observer) {
        StatementEntries entries = new StatementEntries(true);
        LedgerReplay replay = replayFrom(snapshot, entries);
        Accounting accounting = replay.accounting();
        replay.observing(record -> observer.afterRecord(accounting, record, entries.take(record, accounting)));
        return advanceAndVerify(replay, snapshot, state -> false);
    }

    private Optional<LedgerSnapshot> newestBefore(Predicate<Accounting> hasHappened) {
        return validSnapshots(Long.MAX_VALUE)
                .filter(snapshot -> !holds(snapshot, hasHappened))
                .findFirst();
    }

    private boolean holds(LedgerSnapshot snapshot, Predicate<Accounting> condition) {
        try (Accounting accounting = Accounting.restored(journal, snapshot.state())) {
            return condition.test(accounting);
        }
    }

    private Accounting run(@Nullable LedgerSnapshot snapshot, Predicate<Accounting> shouldStop) {
        return advanceAndVerify(replayFrom(snapshot, PostingListener.NONE), snapshot, shouldStop);
    }

    private LedgerReplay replayFrom(@Nullable LedgerSnapshot snapshot, PostingListener postings) {
        return LedgerReplay.from(journal, snapshot == null ? null : snapshot.state(), postings);
    }

    /** @param snapshot the snapshot from which the replay starts, if any */
    private Accounting advanceAndVerify(
            LedgerReplay replay, @Nullable LedgerSnapshot snapshot, Predicate<Accounting> shouldStop) {
        Accounting accounting = replay.accounting();
        try {
            replay.verifyingDigests().observing(this::reportProgress).advanceUntil(shouldStop);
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

    private void reportProgress(RecordView record) {
        if (record.sequence() % PROGRESS_STEP == 0) {
            progress.accept(record.sequence());
        }
    }

    private StoredSnapshots snapshots() {
        return new StoredSnapshots(store, journal, notices);
    }

    /** Returns the oldest snapshot; null if the replay can start at the first record. */
    private @Nullable LedgerSnapshot oldestStart() {
        return isComplete() ? null : requireStart(snapshots().oldest());
    }

    /** Returns the snapshot from which the replay has to start, and reports it if the journal is pruned. */
    private LedgerSnapshot requireStart(Optional<LedgerSnapshot> found) {
        long first = journal.firstSequence();
        LedgerSnapshot snapshot = found.orElseThrow(() -> new JournalException("the journal begins at record " + first
                + ", and there is no valid snapshot to start from. Restore the snapshots or the older segments"
                + " from a backup"));
        if (first != 1) {
            notices.accept("the journal begins at record " + first + "; replay starts from the snapshot of record "
                    + snapshot.sequence());
        }
        return snapshot;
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
