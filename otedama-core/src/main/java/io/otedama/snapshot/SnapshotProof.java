package io.otedama.snapshot;

import io.otedama.accounting.Accounting;
import io.otedama.chain.Hash256;
import io.otedama.error.JournalException;
import io.otedama.internal.BackgroundPause;
import io.otedama.internal.RecentMap;
import io.otedama.session.Worker;
import io.otedama.share.DuplicateFilter;
import io.otedama.spi.CoinState;
import io.otedama.spi.JobRecord;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.JournalSource;
import io.otedama.spi.LedgerSnapshot;
import io.otedama.spi.RecordType;
import io.otedama.spi.RecordView;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Recomputes what the books say, off the ring: from an older snapshot, or from nothing, over the journal. One thread; takes
 * about as long as a start that reads as many records.
 *
 * @param pause between two pieces of the work, for others on this machine
 */
record SnapshotProof(JournalSource journal, Runnable pause) {
    /** Records between two looks at whether it is to end. */
    private static final int INTERRUPT_STEP = 65_536;

    SnapshotProof(JournalSource journal) {
        this(journal, BackgroundPause::rest);
    }

    /** What the live books said between two records. */
    @SuppressWarnings("ArrayRecordComponent") // never compared as a whole
    record Claim(long sequence, long retainFrom, byte[] state) {
        /** The books' own thread. */
        static Claim of(Accounting books) {
            return new Claim(books.lastSequence(), books.retainFrom(), books.state());
        }
    }

    /**
     * The snapshot, once the claim is proved.
     *
     * @param base an older snapshot that was proved itself; empty: the journal is read from its first record
     * @throws IllegalStateException when the books say something else than the journal
     * @throws JournalException when the journal cannot be read, or does not begin at record 1 and there is no base
     */
    LedgerSnapshot prove(Claim claim, Optional<LedgerSnapshot> base) {
        long first = journal.firstSequence();
        if (base.isEmpty() && first != 1) {
            throw new JournalException("the journal begins at record " + first
                    + " and no older snapshot is readable: nothing can be compared with");
        }
        return recompute(claim, base);
    }

    /** As {@link #prove}, but without a base from the journal's first record on, whichever that is. */
    LedgerSnapshot recompute(Claim claim, Optional<LedgerSnapshot> base) {
        LedgerSnapshot computed = compute(claim.sequence, base);
        if (!Arrays.equals(computed.state(), claim.state)) {
            throw new IllegalStateException("at record " + claim.sequence
                    + " the books in memory are not what the journal gives: digest "
                    + LedgerSnapshot.digest(claim.state)
                    + ", recomputed " + computed.digest() + ", first difference at byte "
                    + Arrays.mismatch(computed.state(), claim.state) + " of " + claim.state.length);
        }
        return computed.with(List.of(), claim.retainFrom);
    }

    /** What the journal gives up to a record. */
    LedgerSnapshot compute(long sequence, Optional<LedgerSnapshot> base) {
        long from = base.map(LedgerSnapshot::replayFrom).orElse(journal.firstSequence());
        try (Accounting books = new Accounting(journal);
                JournalCursor cursor = journal.readFrom(from)) {
            base.ifPresent(b -> books.restore(b.state()));
            ReplayReach reach = new ReplayReach();
            BackgroundPause courtesy = new BackgroundPause(pause);
            long lastMillis = 0;
            long read = from - 1;
            while (read < sequence) {
                if (!cursor.next()) {
                    throw new JournalException("the journal ends before record " + sequence);
                }
                read = cursor.record().sequence();
                lastMillis = cursor.record().epochMillis();
                reach.onRecord(cursor.record());
                if (read > books.lastSequence()) {
                    books.apply(cursor.record());
                }
                checkInterrupted(read);
                courtesy.afterRecord();
            }
            return snapshot(sequence, books, reach.from(sequence, lastMillis));
        }
    }

    private static void checkInterrupted(long read) {
        if (read % INTERRUPT_STEP == 0 && Thread.currentThread().isInterrupted()) {
            throw new JournalException("interrupted at record " + read);
        }
    }

    private static LedgerSnapshot snapshot(long sequence, Accounting books, long replayFrom) {
        byte[] state = books.state();
        return new LedgerSnapshot(
                sequence,
                books.stateFormat(),
                books.poolName(),
                books.genesis(),
                LedgerSnapshot.digest(state),
                replayFrom,
                Math.min(replayFrom, books.retainFrom()),
                state);
    }

    /** The pool's snapshot with the books of one more coin, which are as of the same record. */
    static LedgerSnapshot withCoin(LedgerSnapshot pool, String chain, String ticker, LedgerSnapshot its) {
        List<CoinState> coins = new ArrayList<>(pool.coins());
        coins.add(new CoinState(chain, ticker, its.format(), its.state()));
        return pool.with(coins, its.retainFrom());
    }

    /**
     * How far back a start has to read for what the books do not have. One thread.
     *
     * <p>The duplicate filter holds the header hashes on the {@value DuplicateFilter#BLOCKS_KEPT} previous blocks that were current
     * last, each since it entered the filter. Which these are, and when each entered, follows from the job records alone, in the
     * order of the journal; a replay from the first of these job records builds the same sets, since whatever was current before it
     * and not after has been forgotten. A share that is credited on a block comes behind its job's record, and that one not before the
     * block entered: a job lives for at most as many changes of the previous block as the filter does. So the hash of every share
     * that could still be sent again is among those read.
     *
     * <p>Beyond that it reaches {@link Worker#REMEMBER_MILLIS} back in time, for the workers' last difficulties and hashrates.
     */
    private static final class ReplayReach {
        private static final long MARK_MS = 60_000;
        private static final int MAX_MARKS = (int) (Worker.REMEMBER_MILLIS / MARK_MS) + 1;

        private final JobRecord job = new JobRecord();

        /** The record with which each previous block entered; they leave as in the duplicate filter. */
        private final Map<Hash256, Long> entered = RecentMap.byUse(DuplicateFilter.BLOCKS_KEPT);

        private final ArrayDeque<Mark> marks = new ArrayDeque<>(MAX_MARKS + 1);

        /** In the order of the journal, from its first record or from an earlier answer of {@link #from} on. */
        void onRecord(RecordView record) {
            if (record.type() != RecordType.JOB) {
                return;
            }
            job.wrap(record);
            entered.putIfAbsent(job.previousBlock(), record.sequence()); // a use, also when it is there
            Mark last = marks.peekLast();
            if (last == null || record.epochMillis() - last.epochMillis >= MARK_MS) {
                marks.add(new Mark(record.epochMillis(), record.sequence()));
                if (marks.size() > MAX_MARKS) {
                    marks.remove();
                }
            }
        }

        /**
         * The first record that a start has to read.
         *
         * @param sequence the last record so far
         * @param epochMillis its time
         */
        long from(long sequence, long epochMillis) {
            long first = entered.values().stream().reduce(sequence + 1, Math::min);
            for (Mark mark : marks) {
                if (epochMillis - mark.epochMillis <= Worker.REMEMBER_MILLIS) {
                    first = Math.min(first, mark.sequence);
                }
            }
            return first;
        }

        private record Mark(long epochMillis, long sequence) {}
    }
}
