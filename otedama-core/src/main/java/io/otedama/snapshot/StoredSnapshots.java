package io.otedama.snapshot;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.MergedJournal;
import io.otedama.annotation.Internal;
import io.otedama.error.LedgerStoreException;
import io.otedama.ledger.StateBytes;
import io.otedama.spi.CoinState;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.JournalSource;
import io.otedama.spi.LedgerSnapshot;
import io.otedama.spi.LedgerStore;
import io.otedama.spi.RecordType;
import io.otedama.spi.RecordView;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Finds the usable snapshots of a store: those that are readable, restore correctly, and for which the journal still
 * has the records needed to resume from them. Not thread-safe.
 */
@Internal
public final class StoredSnapshots {
    /**
     * One in this many count-triggered snapshots is kept permanently, as a starting point for explaining the payouts of
     * old blocks.
     */
    static final int KEEP_ONE_IN = 20;

    /**
     * The snapshots of a pruned journal divide it into at least this many parts, and at most twice as many unless it is
     * very long. A ledger feed can resume anywhere but in the oldest part.
     */
    private static final int PARTS = 16;

    private final @Nullable LedgerStore store;
    private final JournalSource journal;
    private final Consumer<String> warnings;

    /**
     * Creates a finder for a store.
     *
     * @param store the snapshot store, or null if there are no snapshots
     * @param warnings receives the reason for each unusable snapshot
     */
    public StoredSnapshots(@Nullable LedgerStore store, JournalSource journal, Consumer<String> warnings) {
        this.store = store;
        this.journal = journal;
        this.warnings = warnings;
    }

    /** Returns whether the journal still has every record of the ledger that the store's snapshots belong to. */
    public static boolean hasWholeHistory(JournalSource journal, @Nullable LedgerStore store) {
        long first = journal.firstSequence();
        return first == 1 || (store instanceof CoinSnapshots coin && coin.lastWithoutCoin() + 1 >= first);
    }

    /** Returns the newest usable snapshot; empty if there is none or the store fails. */
    public Optional<LedgerSnapshot> newest() {
        return firstUsable(sequences());
    }

    /** Returns the oldest usable snapshot; empty if there is none or the store fails. */
    public Optional<LedgerSnapshot> oldest() {
        return firstUsable(sequences().stream().sorted().toList());
    }

    /** Returns the sequences of all snapshots in the store, newest first; empty if the store fails. */
    public List<Long> sequences() {
        try {
            return new ArrayList<>(store == null ? List.of() : store.sequences());
        } catch (LedgerStoreException e) {
            warnings.accept(String.valueOf(e.getMessage()));
            return new ArrayList<>();
        }
    }

    private Optional<LedgerSnapshot> firstUsable(List<Long> sequences) {
        return sequences.stream().map(this::load).flatMap(Optional::stream).findFirst();
    }

    /** Returns the snapshot of a record, if it is usable. */
    public Optional<LedgerSnapshot> load(long sequence) {
        try {
            LedgerSnapshot snapshot = Objects.requireNonNull(store).load(sequence);
            if (hasExpired(snapshot)) {
                // Pruning routinely overtakes the older snapshots, but spares the records of the newest ones.
                if (sequences().indexOf(sequence) < SnapshotKeeper.KEPT) {
                    warnings.accept("the snapshot of record " + sequence + " needs the journal from record "
                            + snapshot.retainFrom() + ", but the journal begins at " + journal.firstSequence());
                }
                return Optional.empty();
            }
            checkRestores(snapshot, journal);
            return Optional.of(snapshot);
        } catch (LedgerStoreException e) {
            warnings.accept(String.valueOf(e.getMessage()));
            return Optional.empty();
        }
    }

    private boolean hasExpired(LedgerSnapshot snapshot) {
        return snapshot.retainFrom() < journal.firstSequence();
    }

    /**
     * Deletes the snapshots that are needed neither by a start-up nor as starting points in the journal's history.
     *
     * @param newest the sequence of the newest snapshot, which is kept along with the previous one
     * @param records the number of records between two snapshots
     * @param dropsOldRecords whether the journal deletes old records; if so, a snapshot is also kept if a block that is
     *     recorded late may need it
     */
    void dropOlder(long newest, long previous, long records, boolean dropsOldRecords) {
        List<Long> ascending = sequences().stream().sorted().toList();
        Set<Long> startingPoints = journal.firstSequence() == 1 && !dropsOldRecords
                ? firstOfEachPeriod(ascending, records)
                : spreadOverJournal(ascending, newest, records);
        for (long sequence : ascending) {
            if (!startingPoints.contains(sequence)
                    && sequence != newest
                    && sequence != previous
                    && !(dropsOldRecords && precedesUncleanShutdown(sequence, ascending))) {
                Objects.requireNonNull(store).delete(sequence);
            }
        }
    }

    private static Set<Long> firstOfEachPeriod(List<Long> ascending, long records) {
        Set<Long> kept = new HashSet<>();
        long lastKept = 0;
        for (long sequence : ascending) {
            if (period(sequence, records) > period(lastKept, records)) {
                lastKept = sequence;
                kept.add(sequence);
            }
        }
        return kept;
    }

    /**
     * Chooses the oldest snapshot that the journal can still be replayed from, and as few later ones as keep the gaps
     * within one of its {@link #PARTS} and within one period.
     */
    private Set<Long> spreadOverJournal(List<Long> ascending, long end, long records) {
        List<Long> usable =
                ascending.stream().dropWhile(sequence -> !hasRecords(sequence)).toList();
        long part = (end - journal.firstSequence()) / PARTS;
        Set<Long> kept = new HashSet<>();
        long lastKept = 0;
        for (int i = 0; i + 1 < usable.size(); i++) {
            long gapWithoutIt = usable.get(i + 1) - lastKept;
            if (i == 0 || gapWithoutIt > part || period(gapWithoutIt, records) > 0) {
                lastKept = usable.get(i);
                kept.add(lastKept);
            }
        }
        return kept;
    }

    private boolean hasRecords(long sequence) {
        try {
            return !hasExpired(Objects.requireNonNull(store).load(sequence));
        } catch (LedgerStoreException e) {
            // The failure may be transient, so the snapshot stays until its own record is pruned.
            return sequence >= journal.firstSequence();
        }
    }

    /**
     * Returns whether this is the last snapshot of a run that did not shut down cleanly, and the journal still has the
     * records after it. That run may have left a block whose weights are recomputed from this snapshot.
     */
    private boolean precedesUncleanShutdown(long sequence, List<Long> ascending) {
        if (sequence < journal.firstSequence()) {
            return false;
        }
        long next =
                ascending.stream().filter(other -> other > sequence).findFirst().orElse(sequence);
        long afterSnapshotRecord = 0;
        try (JournalCursor records = journal.readWithoutShares(sequence + 1)) {
            while (records.next() && records.record().sequence() <= next) {
                RecordView record = records.record();
                if (record.type() == RecordType.BOOT && record.sequence() != afterSnapshotRecord) {
                    return true;
                }
                afterSnapshotRecord = record.type() == RecordType.SNAPSHOT ? record.sequence() + 1 : 0;
            }
        }
        return false;
    }

    private static long period(long sequence, long records) {
        return sequence / records / KEEP_ONE_IN;
    }

    /**
     * Restores a snapshot into a new ledger and compares the result, then does the same for each merge-mined coin.
     *
     * @throws LedgerStoreException if a restored ledger differs from what was saved
     */
    static void checkRestores(LedgerSnapshot snapshot, JournalSource journal) {
        String name = "the snapshot of record " + snapshot.sequence();
        if (!Accounting.isKnownFormat(snapshot.format())) {
            throw new LedgerStoreException(name + " has ledger state format " + snapshot.format()
                    + ", which this version of Otedama does not support; run the version that wrote it");
        }
        try (Accounting accounting = Accounting.restored(journal, snapshot.state())) {
            if (accounting.lastSequence() != snapshot.sequence()
                    || !accounting.genesis().equals(snapshot.genesis())
                    || !accounting.poolName().equals(snapshot.poolName())
                    || StateBytes.mismatch(accounting::write, snapshot.state()) >= 0) {
                throw new LedgerStoreException(name + " restores to a different ledger than was saved");
            }
        } catch (LedgerStoreException e) {
            throw e;
        } catch (RuntimeException e) { // Corrupt bytes can make the ledger throw any exception.

            throw new LedgerStoreException(name + " cannot be restored: " + e.getMessage(), e);
        }
        for (CoinState coin : snapshot.coins()) {
            JournalSource coinJournal = new MergedJournal(journal, coin.chain(), coin.ticker());
            checkRestores(snapshot.of(coin.chain()).orElseThrow(), coinJournal);
        }
    }
}
