package io.otedama.snapshot;

import io.otedama.accounting.JournalScan;
import io.otedama.accounting.MergedJournal;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.error.JournalException;
import io.otedama.error.LedgerStoreException;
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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Snapshots for a start on a machine whose journal follows that of a pool elsewhere. That pool's journal says when it took one, and what
 * the books looked like: what is recomputed here has to be the same. One thread, which may be interrupted.
 *
 * @deprecated public for the pool's own modules alone; a pool that has a {@code LedgerStore} takes its snapshots by itself
 */
@Deprecated(forRemoval = true)
public final class FollowedSnapshots {
    private static final Logger LOG = LoggerFactory.getLogger(FollowedSnapshots.class);

    private final ShareJournal journal;
    private final LedgerStore store;
    private final StoredSnapshots stored;

    /** Coins that are or were mined along: chain and ticker. */
    private final Map<String, String> coins = new TreeMap<>();

    private @Nullable Mark newest;
    private long next;

    private record Mark(long sequence, Hash256 digest) {}

    /**
     * @param journal of this machine, which somebody else writes
     * @param store of this machine
     */
    public FollowedSnapshots(ShareJournal journal, LedgerStore store) {
        this.journal = journal;
        this.store = store;
        this.stored = new StoredSnapshots(store, journal, LOG::warn);
        this.next = journal.firstSequence();
    }

    /**
     * Takes the newest that the journal tells of, unless it is there. Reads the journal from the one before on.
     *
     * @return whether there is a new one
     * @throws JournalException when the journal cannot be read, or the thread was interrupted
     * @throws LedgerStoreException when the store does not take it
     * @throws IllegalStateException when the journal gives other books here than there
     */
    public boolean take() {
        look();
        Mark mark = newest;
        List<Long> there = stored.sequences();
        if (mark == null || (!there.isEmpty() && there.get(0) >= mark.sequence)) {
            return false;
        }
        Optional<LedgerSnapshot> base = stored.newest();
        LedgerSnapshot own = new SnapshotProof(journal).compute(mark.sequence, base);
        if (!own.digest().equals(mark.digest)) {
            throw new IllegalStateException("the journal gives other books at record " + mark.sequence
                    + " than the pool had that wrote it: digest " + own.digest() + ", not " + mark.digest);
        }
        LedgerSnapshot whole = withCoins(own, base);
        journal.force();
        store.save(whole);
        LOG.info("snapshot of record {} taken as by the pool that leads", mark.sequence);
        base.ifPresent(before -> {
            stored.dropOlder(whole, before, SnapshotPolicy.DEFAULT.records(), journal.dropsOldRecords());
            journal.archiveBefore(Math.min(whole.replayFrom(), before.replayFrom()));
        });
        return true;
    }

    private void look() {
        long end = journal.durableSequence();
        JournalScan.withoutShares(journal, next, end, this::note);
        next = Math.max(next, end + 1);
    }

    private void note(RecordView record) {
        if (record.type() == RecordType.SNAPSHOT) {
            SnapshotRecord snapshot = (SnapshotRecord) new SnapshotRecord().wrap(record);
            newest = new Mark(snapshot.stateSequence(), snapshot.digest());
        } else if (record.type() == RecordType.MERGED) {
            coins.computeIfAbsent(((MergedRecord) new MergedRecord().wrap(record)).chain(), FollowedSnapshots::ticker);
        }
    }

    private static String ticker(String chain) {
        return Network.named(chain)
                .map(network -> network.rules().ticker())
                .orElseThrow(() -> new JournalException(
                        "the journal has books of " + chain + ", whose definition is missing here"));
    }

    private LedgerSnapshot withCoins(LedgerSnapshot own, Optional<LedgerSnapshot> base) {
        base.ifPresent(before -> before.coins().forEach(coin -> coins.putIfAbsent(coin.chain(), coin.ticker())));
        LedgerSnapshot all = own;
        for (Map.Entry<String, String> coin : coins.entrySet()) {
            LedgerSnapshot its = new SnapshotProof(new MergedJournal(journal, coin.getKey(), coin.getValue()))
                    .compute(own.sequence(), base.flatMap(before -> before.of(coin.getKey())));
            all = SnapshotProof.withCoin(all, coin.getKey(), coin.getValue(), its);
        }
        return all;
    }
}
