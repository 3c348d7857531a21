package io.otedama.snapshot;

import io.otedama.accounting.JournalScan;
import io.otedama.accounting.LedgerReplay;
import io.otedama.annotation.Internal;
import io.otedama.registry.CredentialBook;
import io.otedama.spi.CredentialRecord;
import io.otedama.spi.LedgerSnapshot;
import io.otedama.spi.LedgerStore;
import io.otedama.spi.RecordType;
import io.otedama.spi.ShareJournal;
import io.otedama.spi.SharedCredentials;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads the cluster's API credentials from a follower's journal, which no running ledger applies. Thread-safe. */
@Internal
public final class FollowedCredentials implements SharedCredentials {
    private final ShareJournal journal;
    private final StoredSnapshots snapshots;
    private @Nullable CredentialBook book;
    private long nextSequence;
    private volatile Map<String, Entry> entries = Map.of();

    public FollowedCredentials(ShareJournal journal, LedgerStore store) {
        this.journal = journal;
        this.snapshots = new StoredSnapshots(store, journal, reportedByFollowedSnapshots -> {});
    }

    /**
     * Reads up to the end of the journal.
     *
     * @throws io.otedama.error.PoolException if the journal cannot be read
     */
    public synchronized void catchUp() {
        CredentialBook current = book == null ? fromNewestSnapshot() : book;
        book = current;
        long end = journal.durableSequence();
        JournalScan.withoutShares(journal, nextSequence, end, record -> {
            if (record.type() == RecordType.CREDENTIAL) {
                current.apply(CredentialRecord.of(record));
            }
        });
        nextSequence = Math.max(nextSequence, end + 1);
        entries = current.entries();
    }

    private CredentialBook fromNewestSnapshot() {
        Optional<LedgerSnapshot> newest = snapshots.newest();
        nextSequence = newest.map(snapshot -> snapshot.sequence() + 1).orElseGet(journal::firstSequence);
        return newest.map(snapshot -> LedgerReplay.from(journal, snapshot.state())
                        .accounting()
                        .registry()
                        .credentials())
                .orElseGet(CredentialBook::new);
    }

    @Override
    public Role role() {
        return Role.FOLLOWER;
    }

    @Override
    public Map<String, Entry> entries() {
        return entries;
    }

    @Override
    public void write(List<Entry> changes) {
        throw new IllegalStateException("only the leader writes to the journal");
    }
}
