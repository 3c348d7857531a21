package io.otedama;

import io.otedama.accounting.Accounting;
import io.otedama.chain.Hash256;
import io.otedama.coin.OfflineReplay;
import io.otedama.coin.OfflineReplay.Begin;
import io.otedama.history.StoreComparison;
import io.otedama.snapshot.BooksDifference;
import io.otedama.snapshot.StoredSnapshots;
import io.otedama.spi.JournalSource;
import io.otedama.spi.LedgerSnapshot;
import io.otedama.spi.LedgerStore;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The result of recomputing all books and comparing them with everything that was ever said about them, in the journal, in the
 * snapshots of a store, and in a query store.
 *
 * @param ledger the books as recomputed
 * @param compared sequences of the stored snapshots that are equal, ascending
 * @param unreadable what is wrong with each of the others
 * @param storeDifference what the query store has first that differs; empty when all is equal, or none was given
 * @param late blocks that the journal heard of late, and that are not shared as they were earned; the books are equal all the same
 */
public record LedgerAudit(
        OfflineLedger ledger,
        List<Long> compared,
        List<String> unreadable,
        Optional<String> storeDifference,
        List<LateBlock> late) {
    public LedgerAudit {
        compared = List.copyOf(compared);
        unreadable = List.copyOf(unreadable);
        late = List.copyOf(late);
    }

    /**
     * A block for the operator to look at.
     *
     * @param sequence of the record that told of it
     */
    public record LateBlock(Hash256 hash, int height, long sequence, Fault fault) {
        /** What is wrong with it. */
        public enum Fault {
            /** It is shared by the shares and terms of the moment in which it was told. */
            WRONG_MOMENT,
            /** The books did not know any more whom its coinbase had paid. */
            SPLIT_FORGOTTEN,
            /** The books of its time could not be recomputed: its reward is in {@code pool:rounding}. */
            NOT_SHARED
        }
    }

    /** Without late blocks. */
    public LedgerAudit(
            OfflineLedger ledger, List<Long> compared, List<String> unreadable, Optional<String> storeDifference) {
        this(ledger, compared, unreadable, storeDifference, List.of());
    }

    /** Without a query store. */
    public LedgerAudit(OfflineLedger ledger, List<Long> compared, List<String> unreadable) {
        this(ledger, compared, unreadable, Optional.empty());
    }

    /** As {@link #run(JournalSource, LedgerStore, StoreAudit, LongConsumer, Consumer)}, without a query store. */
    public static LedgerAudit run(
            JournalSource journal, LedgerStore store, LongConsumer progress, Consumer<String> notes) {
        return run(journal, store, null, progress, notes);
    }

    /**
     * Recomputes from the first record on; where that was deleted, from the oldest good snapshot, and says so.
     *
     * @param queryStore compared by the way; null: there is none. It needs the whole journal
     * @param progress told the sequence from time to time
     * @param notes told where it begins unless at the first record, and which snapshots cannot be read
     * @throws io.otedama.error.JournalException when the journal cannot be read, or begins too late for every snapshot
     * @throws IllegalStateException with the first difference
     */
    public static LedgerAudit run(
            JournalSource journal,
            LedgerStore store,
            @Nullable StoreAudit queryStore,
            LongConsumer progress,
            Consumer<String> notes) {
        Set<String> told = new HashSet<>();
        Consumer<String> once = note -> {
            if (told.add(note)) {
                notes.accept(note);
            }
        };
        List<String> unreadable = new ArrayList<>();
        StoredSnapshots stored = new StoredSnapshots(store, journal, note -> {
            unreadable.add(note);
            once.accept(note);
        });
        TreeSet<Long> open = new TreeSet<>(stored.sequences()); // before the journal's end is looked at
        List<Long> compared = new ArrayList<>();
        OfflineReplay replay = new OfflineReplay(journal, store, progress, once);
        StoreComparison comparison = queryStore == null ? null : queryStore.compare(journal);
        Predicate<Accounting> compare = now -> {
            while (!open.isEmpty() && open.first() <= now.lastSequence()) {
                long sequence = open.pollFirst();
                if (sequence == now.lastSequence()) {
                    compare(now, sequence, store, stored, compared);
                }
            }
            if (comparison != null) {
                comparison.afterRecord();
            }
            return false;
        };
        Accounting books =
                comparison == null ? replay.run(Begin.OLDEST, compare) : replay.run(comparison.projection(), compare);
        OfflineLedger ledger = new OfflineLedger(books); // closes them
        if (!open.isEmpty()) {
            throw new IllegalStateException("there is a snapshot of record " + open.last()
                    + ", but the journal ends at record " + books.lastSequence() + ": records "
                    + (books.lastSequence() + 1) + " to " + open.last() + " are lost");
        }
        Optional<String> difference = comparison == null ? Optional.empty() : comparison.firstDifference();
        return new LedgerAudit(ledger, compared, unreadable, difference, LateBlockSearch.run(journal));
    }

    private static void compare(
            Accounting books, long sequence, LedgerStore store, StoredSnapshots stored, List<Long> compared) {
        if (!store.sequences().contains(sequence)) {
            return; // a running pool has replaced it meanwhile
        }
        LedgerSnapshot snapshot = stored.load(sequence).orElse(null);
        if (snapshot == null) {
            return;
        }
        if (!Arrays.equals(snapshot.state(), books.state())) {
            throw new IllegalStateException("the snapshot of record " + sequence + " in the store has other books than"
                    + " are recomputed: " + BooksDifference.first(snapshot, books));
        }
        compared.add(sequence);
    }
}
