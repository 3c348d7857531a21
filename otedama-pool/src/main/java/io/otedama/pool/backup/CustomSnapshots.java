package io.otedama.pool.backup;

import io.otedama.chain.Hash256;
import io.otedama.error.LedgerStoreException;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.LedgerSnapshot;
import io.otedama.spi.LedgerStore;
import io.otedama.spi.RecordType;
import io.otedama.spi.ShareJournal;
import io.otedama.spi.SnapshotRecord;
import java.util.List;

/**
 * An application's ledger store, tied to a journal. Unlike the files in the data directory, it can outlive its journal or
 * be given to another pool, which would then start with foreign balances. A snapshot therefore counts as damaged unless the
 * journal has its digest. That is no reason to reject the start, because a crash just after saving leaves such a snapshot too.
 * Calls lock the store, because the engine and the backup both use it, and it is promised one call at a time.
 */
public final class CustomSnapshots implements LedgerStore {
    private final LedgerStore store;
    private final ShareJournal journal;

    /** The pool reads a new snapshot back before it journals the digest. */
    private volatile Hash256 lastSaved = Hash256.ZERO;

    public CustomSnapshots(LedgerStore store, ShareJournal journal) {
        this.store = store;
        this.journal = journal;
    }

    @Override
    public void save(LedgerSnapshot snapshot) {
        synchronized (store) {
            store.save(snapshot);
        }
        lastSaved = snapshot.digest();
    }

    @Override
    public List<Long> sequences() {
        synchronized (store) {
            return store.sequences();
        }
    }

    @Override
    public LedgerSnapshot load(long sequence) {
        LedgerSnapshot snapshot;
        synchronized (store) {
            snapshot = store.load(sequence);
        }
        boolean hasExpired =
                snapshot.retainFrom() < journal.firstSequence(); // The engine discards it without a warning.
        if (hasExpired || snapshot.digest().equals(lastSaved) || isJournaled(snapshot)) {
            return snapshot;
        }
        throw new LedgerStoreException("the snapshot of record " + sequence + " in " + store
                + " is not used, because the journal does not have its digest. Unless the pool has crashed while saving"
                + " it, check that the ledger store is this pool's");
    }

    /** The digest follows the snapshot's record within the same run, and before that of any later snapshot. */
    private boolean isJournaled(LedgerSnapshot snapshot) {
        if (snapshot.sequence() >= journal.durableSequence()) {
            return false;
        }
        try (JournalCursor records = journal.readWithoutShares(snapshot.sequence() + 1)) {
            while (records.next() && records.record().type() != RecordType.BOOT) {
                if (records.record().type() == RecordType.SNAPSHOT) {
                    return SnapshotRecord.of(records.record()).digest().equals(snapshot.digest());
                }
            }
            return false;
        }
    }

    @Override
    public void delete(long sequence) {
        synchronized (store) {
            store.delete(sequence);
        }
    }

    @Override
    public void close() {
        store.close();
    }

    @Override
    public String toString() {
        return store.toString();
    }
}
