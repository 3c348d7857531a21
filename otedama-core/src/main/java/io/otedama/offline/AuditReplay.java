package io.otedama.offline;

import io.otedama.accounting.Accounting;
import io.otedama.coin.OfflineReplay;
import io.otedama.history.StoreComparison;
import io.otedama.ledger.StateBytes;
import io.otedama.snapshot.BooksDifference;
import io.otedama.snapshot.StoredSnapshots;
import io.otedama.spi.JournalSource;
import io.otedama.spi.LedgerSnapshot;
import io.otedama.spi.LedgerStore;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Recomputes a ledger from its oldest record, and compares every stored snapshot with it on the way. */
public final class AuditReplay {
    private final LedgerStore store;
    private final StoredSnapshots snapshots;
    private final TreeSet<Long> pending;
    private final List<Long> compared = new ArrayList<>();

    /**
     * The outcome of a replay that found no mismatch.
     *
     * @param accounting the recomputed ledger, which the caller closes
     * @param compared the sequences of the snapshots that matched, ascending
     * @param unreadable an error message for each snapshot that could not be read
     */
    public record Result(Accounting accounting, List<Long> compared, List<String> unreadable) {}

    private AuditReplay(LedgerStore store, StoredSnapshots snapshots) {
        this.store = store;
        this.snapshots = snapshots;
        // listed before the replay, so that a running pool's newer snapshots do not look like lost records
        this.pending = new TreeSet<>(snapshots.sequences());
    }

    /**
     * Replays the journal.
     *
     * @param comparison a query store to compare in the same pass, or null
     * @throws IllegalStateException describing the first mismatch with a snapshot or checkpoint
     */
    public static Result run(
            JournalSource journal,
            LedgerStore store,
            @Nullable StoreComparison comparison,
            LongConsumer progress,
            Consumer<String> notes) {
        Consumer<String> distinctNotes = distinct(notes);
        List<String> unreadable = new ArrayList<>();
        AuditReplay audit =
                new AuditReplay(store, new StoredSnapshots(store, journal, distinctNotes.andThen(unreadable::add)));
        Predicate<Accounting> afterRecord = replayed -> {
            audit.compareSnapshotsUpTo(replayed);
            if (comparison != null) {
                comparison.afterRecord();
            }
            return false;
        };
        OfflineReplay replay = new OfflineReplay(journal, store, progress, distinctNotes);
        Accounting accounting =
                comparison == null ? replay.run(afterRecord) : replay.run(comparison.projection(), afterRecord);
        if (!audit.pending.isEmpty()) {
            accounting.close();
            throw lostRecords(accounting.lastSequence(), audit.pending.last());
        }
        return new Result(accounting, audit.compared, unreadable);
    }

    private static Consumer<String> distinct(Consumer<String> notes) {
        Set<String> reported = new HashSet<>();
        return note -> {
            if (reported.add(note)) {
                notes.accept(note);
            }
        };
    }

    private static IllegalStateException lostRecords(long journalEnd, long newestSnapshot) {
        return new IllegalStateException("there is a snapshot of record " + newestSnapshot
                + ", but the journal ends at record " + journalEnd + ": records "
                + (journalEnd + 1) + " to " + newestSnapshot + " are lost");
    }

    private void compareSnapshotsUpTo(Accounting accounting) {
        while (!pending.isEmpty() && pending.first() <= accounting.lastSequence()) {
            long sequence = pending.pollFirst();
            // a running pool may have deleted the snapshot meanwhile
            if (sequence == accounting.lastSequence() && store.sequences().contains(sequence)) {
                snapshots.load(sequence).ifPresent(snapshot -> compare(snapshot, accounting));
            }
        }
    }

    private void compare(LedgerSnapshot snapshot, Accounting accounting) {
        if (StateBytes.mismatch(accounting::write, snapshot.state()) >= 0) {
            throw new IllegalStateException("the snapshot of record " + accounting.lastSequence()
                    + " differs from the recomputed ledger: " + BooksDifference.first(snapshot, accounting));
        }
        compared.add(accounting.lastSequence());
    }
}
