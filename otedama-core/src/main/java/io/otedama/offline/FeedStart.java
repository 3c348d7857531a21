package io.otedama.offline;

import io.otedama.error.FeedPositionException;
import io.otedama.error.JournalException;
import io.otedama.ledger.LedgerPosition;
import io.otedama.snapshot.StoredSnapshots;
import io.otedama.spi.JournalSource;
import io.otedama.spi.LedgerSnapshot;
import io.otedama.spi.LedgerStore;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Chooses the snapshot from which a ledger feed recomputes the ledger. */
final class FeedStart {
    private FeedStart() {}

    /**
     * Returns the snapshot for a position; null to replay from the journal's first record.
     *
     * @throws FeedPositionException if the ledger at the position can no longer be recomputed
     * @throws JournalException if the journal is pruned and has no usable snapshot at all
     */
    static @Nullable LedgerSnapshot snapshot(JournalSource journal, @Nullable LedgerStore store, LedgerPosition after) {
        StoredSnapshots stored = new StoredSnapshots(store, journal, unusable -> {});
        boolean isComplete = StoredSnapshots.hasWholeHistory(journal, store);
        LedgerPosition.Mark mark = after.mark();
        if (mark != null) {
            return snapshotBefore(mark, journal, stored, isComplete);
        }
        long backedUp = journal.backup().backedUpSequence();
        Optional<LedgerSnapshot> found = after.equals(LedgerPosition.LATEST)
                ? newestUpTo(backedUp, stored)
                : isComplete ? Optional.empty() : stored.oldest().filter(oldest -> oldest.sequence() <= backedUp);
        if (found.isEmpty() && !isComplete) {
            throw stored.newest().isEmpty()
                    ? noSnapshot(journal)
                    : new JournalException(
                            "the ledger feed cannot start until the backup has caught up; try again later");
        }
        return found.orElse(null);
    }

    private static Optional<LedgerSnapshot> newestUpTo(long latest, StoredSnapshots stored) {
        return stored.sequences().stream()
                .filter(sequence -> sequence <= latest)
                .map(stored::load)
                .flatMap(Optional::stream)
                .findFirst();
    }

    private static @Nullable LedgerSnapshot snapshotBefore(
            LedgerPosition.Mark mark, JournalSource journal, StoredSnapshots stored, boolean isComplete) {
        // The remaining entries of a record are known only by applying it.
        long latest = mark.isOpening() || mark.remaining() == 0 ? mark.sequence() : mark.sequence() - 1;
        Optional<LedgerSnapshot> found = newestUpTo(latest, stored);
        boolean hasRecord = mark.sequence() >= journal.firstSequence();
        if (found.isPresent() ? hasRecord || mark.isOpening() : hasRecord && isComplete) {
            return found.orElse(null);
        }
        // Resynchronising needs a snapshot too, so it is no remedy if there is none.
        throw isComplete || stored.newest().isPresent() ? pruned(mark.sequence(), journal) : noSnapshot(journal);
    }

    static FeedPositionException pruned(long sequence, JournalSource journal) {
        return new FeedPositionException(
                FeedPositionException.Reason.PRUNED,
                "the ledger feed cannot resume at record " + sequence + ": the journal begins at record "
                        + journal.firstSequence() + ", and the records or the ledger snapshot that the feed needs"
                        + " were deleted");
    }

    private static JournalException noSnapshot(JournalSource journal) {
        return new JournalException("the journal begins at record " + journal.firstSequence()
                + ", and the ledger feed has no valid snapshot to start from. Pass this pool's snapshots to the feed,"
                + " or restore them from a backup");
    }
}
