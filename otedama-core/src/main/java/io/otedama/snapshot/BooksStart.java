package io.otedama.snapshot;

import io.otedama.accounting.Accounting;
import io.otedama.annotation.Internal;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.error.JournalException;
import io.otedama.internal.Log;
import io.otedama.spi.BootRecord;
import io.otedama.spi.InMemoryJournal;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.JournalSource;
import io.otedama.spi.LedgerSnapshot;
import io.otedama.spi.LedgerStore;
import io.otedama.spi.RecordType;
import io.otedama.spi.ShareJournal;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Chooses and restores the snapshot from which a starting pool replays its journal, and checks that both belong to
 * this pool and chain. Used before the pipeline starts.
 */
@Internal
@SuppressWarnings("exports") // only other packages of this module use it
public final class BooksStart {
    private static final Log LOG = Log.of(BooksStart.class);

    /** How many records are searched for a BOOT record. Every run begins with one. */
    private static final int MAX_RECORDS_BEFORE_BOOT = 1_000;

    private final ShareJournal journal;
    private final @Nullable LedgerStore store;
    private final StoredSnapshots snapshots;
    private Optional<LedgerSnapshot> begin = Optional.empty();

    /**
     * Creates a start-up helper for a journal.
     *
     * @param store the snapshot store, or null if there are no snapshots
     */
    public BooksStart(ShareJournal journal, @Nullable LedgerStore store) {
        this.journal = journal;
        this.store = store;
        this.snapshots = new StoredSnapshots(store, journal, LOG::warn);
    }

    /**
     * Restores the newest valid snapshot, if there is one. Damaged snapshots are logged and skipped.
     *
     * @param accounting an empty ledger
     * @return the sequence at which the replay starts
     * @throws JournalException if a snapshot belongs to another pool or chain, the journal ends before a snapshot, or
     *     its oldest records were deleted and no snapshot is valid
     */
    public long restore(Accounting accounting, String poolName, Network chain) {
        checkEnd();
        Optional<LedgerSnapshot> newest = snapshots.newest();
        if (newest.isEmpty()) {
            checkJournalComplete();
            return journal.firstSequence();
        }
        LedgerSnapshot snapshot = newest.get();
        String description = "the snapshot of record " + snapshot.sequence() + " in " + store;
        checkOrigin(description, snapshot.genesis(), snapshot.poolName(), poolName, chain);
        accounting.restore(snapshot.state());
        begin = newest;
        LOG.info(
                "Restored the ledger from the snapshot of record {}; replaying the journal from record {} to" + " {}",
                snapshot.sequence(),
                snapshot.replayFrom(),
                journal.durableSequence());
        return snapshot.replayFrom();
    }

    /** Returns the chain that the journal belongs to, without querying a node; empty before the first start. */
    public static Optional<Network> chainOf(JournalSource journal, @Nullable LedgerStore store) {
        return new StoredSnapshots(store, journal, LOG::debug)
                .newest()
                .flatMap(newest -> Network.ofGenesis(newest.genesis()))
                .or(() -> chainOfFirstStart(journal));
    }

    /**
     * Reads the chain from the journal's first BOOT record. Used only if there is no valid snapshot, because records
     * before a snapshot may be deleted or damaged.
     */
    private static Optional<Network> chainOfFirstStart(JournalSource journal) {
        try (JournalCursor cursor = journal.readFrom(journal.firstSequence())) {
            for (int i = 0; i < MAX_RECORDS_BEFORE_BOOT && cursor.next(); i++) {
                if (cursor.record().type() == RecordType.BOOT) {
                    BootRecord boot = new BootRecord();
                    boot.wrap(cursor.record());
                    return Network.ofGenesis(boot.genesis());
                }
            }
        }
        return Optional.empty();
    }

    /**
     * Verifies that the snapshot that {@link #restore} used, if any, was made from this journal.
     *
     * @throws JournalException if it was not
     */
    @Internal
    public void checkDigest() {
        if (begin.isPresent() && !new SnapshotOrigin(journal, snapshots).isProven(begin.get())) {
            throw new JournalException(
                    "the snapshot of record " + begin.get().sequence() + " in " + store
                            + " does not match this journal, and may have another pool's balances: give this pool its own ledger store");
        }
    }

    /** Returns the snapshot that {@link #restore} used, if any. */
    public Optional<LedgerSnapshot> begin() {
        return begin;
    }

    /**
     * Verifies that the journal reaches the newest snapshot. Missing records may include a payment that was sent, which
     * would otherwise be made again.
     *
     * @throws JournalException if the journal ends before a snapshot
     */
    public void checkEnd() {
        List<Long> newestFirst = snapshots.sequences();
        long end = journal.durableSequence();
        if (!newestFirst.isEmpty() && newestFirst.get(0) > end) {
            long sequence = newestFirst.get(0);
            if (journal instanceof InMemoryJournal) {
                throw new JournalException(
                        "the journal is in memory and started empty, but there is a snapshot of record " + sequence
                                + " in " + store
                                + ": give the pool a FileJournal and an empty ledger store, or no ledger store");
            }
            throw new JournalException("the journal has lost records: there is a snapshot of record " + sequence
                    + " in " + store + ", but the journal ends at record " + end + ". Records " + (end + 1) + " to "
                    + sequence + " are missing: put their segments back, or delete the snapshots newer than record "
                    + end + " to accept the loss");
        }
    }

    /**
     * Verifies that the journal starts at record 1. An in-memory journal is exempt, because it keeps only share windows
     * and pays nobody after a restart.
     */
    private void checkJournalComplete() {
        long first = journal.firstSequence();
        if (first != 1 && !(journal instanceof InMemoryJournal)) {
            throw new JournalException("the journal begins at record " + first + " and there is no valid snapshot"
                    + (store == null ? ": no ledger store was given" : " in " + store)
                    + ". The ledger before record " + first
                    + " cannot be recomputed: put the snapshots or the older segments back");
        }
    }

    /**
     * Verifies that a fully replayed ledger belongs to this pool and chain.
     *
     * @throws JournalException if it does not
     */
    public static void checkOrigin(Accounting accounting, String poolName, Network chain) {
        if (accounting.bootNumber() != 0) {
            checkOrigin("the journal", accounting.genesis(), accounting.poolName(), poolName, chain);
        }
    }

    private static void checkOrigin(
            String description, Hash256 genesis, String storedPoolName, String poolName, Network chain) {
        if (!genesis.equals(chain.id())) {
            String storedChain =
                    Network.ofGenesis(genesis).map(Network::name).orElse("the chain with genesis block " + genesis);
            throw new JournalException(description + " belongs to " + storedChain + ", but the node is on "
                    + chain.name() + ": give this pool a data directory of its own");
        }
        if (!storedPoolName.equals(poolName)) {
            throw new JournalException(description + " belongs to pool \"" + storedPoolName + "\", but this pool is \""
                    + poolName + "\": give it a data directory of its own, or its old name");
        }
    }
}
