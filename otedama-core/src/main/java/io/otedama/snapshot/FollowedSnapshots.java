package io.otedama.snapshot;

import io.otedama.accounting.JournalScan;
import io.otedama.accounting.MergedJournal;
import io.otedama.annotation.Internal;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.error.JournalException;
import io.otedama.error.LedgerStoreException;
import io.otedama.internal.Log;
import io.otedama.spi.LedgerSnapshot;
import io.otedama.spi.LedgerStore;
import io.otedama.spi.MergedRecord;
import io.otedama.spi.RecordType;
import io.otedama.spi.RecordView;
import io.otedama.spi.ShareJournal;
import io.otedama.spi.SnapshotRecord;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Takes snapshots on a follower node of a cluster. The leader's SNAPSHOT records give the sequence and the digest, and
 * the ledger recomputed here must match them. Not thread-safe; the calling thread may be interrupted.
 */
@Internal
public final class FollowedSnapshots {
    private static final Log LOG = Log.of(FollowedSnapshots.class);

    private final ShareJournal journal;
    private final LedgerStore store;
    private final StoredSnapshots snapshots;

    /** The tickers of the coins that are or were merge-mined, by chain. */
    private final Map<String, String> coins = new TreeMap<>();

    private @Nullable Mark newest;
    private long nextSequence;

    private record Mark(long sequence, Hash256 digest) {}

    /**
     * Creates a snapshot taker for a follower.
     *
     * @param journal this node's replica of the journal
     * @param store this node's snapshot store
     */
    public FollowedSnapshots(ShareJournal journal, LedgerStore store) {
        this.journal = journal;
        this.store = store;
        this.snapshots = new StoredSnapshots(store, journal, LOG::warn);
        this.nextSequence = journal.firstSequence();
    }

    /**
     * Takes the newest snapshot that the journal announces, unless it exists. Replays from the previous snapshot.
     *
     * @return whether a snapshot was taken
     * @throws JournalException if the journal cannot be read or the thread was interrupted
     * @throws LedgerStoreException if the snapshot cannot be saved
     * @throws IllegalStateException if the replayed ledger differs from the leader's
     */
    public boolean take() {
        scanJournal();
        Mark mark = newest;
        List<Long> existing = snapshots.sequences();
        if (mark == null || (!existing.isEmpty() && existing.get(0) >= mark.sequence)) {
            return false;
        }
        Optional<LedgerSnapshot> base = snapshots.newest();
        LedgerSnapshot primary = new SnapshotProof(journal).compute(mark.sequence, base);
        if (!primary.digest().equals(mark.digest)) {
            throw new IllegalStateException("the replayed ledger at record " + mark.sequence
                    + " differs from the leader's: digest " + primary.digest() + ", not " + mark.digest);
        }
        LedgerSnapshot complete = withCoins(primary, base);
        journal.force();
        store.save(complete);
        LOG.info("Took the snapshot of record {}, matching the leader's", mark.sequence);
        base.ifPresent(previous -> {
            snapshots.dropOlder(
                    complete.sequence(),
                    previous.sequence(),
                    SnapshotPolicy.DEFAULT.records(),
                    journal.dropsOldRecords());
            journal.archiveBefore(Math.min(complete.replayFrom(), previous.replayFrom()));
        });
        return true;
    }

    private void scanJournal() {
        long end = journal.durableSequence();
        JournalScan.withoutShares(journal, nextSequence, end, this::onRecord);
        nextSequence = Math.max(nextSequence, end + 1);
    }

    private void onRecord(RecordView record) {
        if (record.type() == RecordType.SNAPSHOT) {
            SnapshotRecord snapshot = SnapshotRecord.of(record);
            newest = new Mark(snapshot.stateSequence(), snapshot.digest());
        } else if (record.type() == RecordType.MERGED) {
            coins.computeIfAbsent(MergedRecord.of(record).chain(), FollowedSnapshots::ticker);
        }
    }

    private static String ticker(String chain) {
        return Network.named(chain)
                .map(network -> network.rules().ticker())
                .orElseThrow(() -> new JournalException(
                        "the journal has a ledger for " + chain + ", whose definition is missing here"));
    }

    private LedgerSnapshot withCoins(LedgerSnapshot primary, Optional<LedgerSnapshot> base) {
        base.ifPresent(previous -> previous.coins().forEach(coin -> coins.putIfAbsent(coin.chain(), coin.ticker())));
        LedgerSnapshot combined = primary;
        for (Map.Entry<String, String> coin : coins.entrySet()) {
            LedgerSnapshot coinSnapshot = new SnapshotProof(new MergedJournal(journal, coin.getKey(), coin.getValue()))
                    .compute(primary.sequence(), base.flatMap(previous -> previous.of(coin.getKey())));
            combined = SnapshotProof.withCoin(combined, coin.getKey(), coin.getValue(), coinSnapshot);
        }
        return combined;
    }
}
