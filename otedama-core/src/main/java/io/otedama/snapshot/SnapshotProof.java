package io.otedama.snapshot;

import io.otedama.accounting.Accounting;
import io.otedama.error.JournalException;
import io.otedama.internal.BackgroundPause;
import io.otedama.spi.CoinState;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.JournalSource;
import io.otedama.spi.LedgerSnapshot;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Verifies the live ledger by recomputing it from an older snapshot, or from the start, outside the share pipeline. It
 * takes about as long as a start-up that replays as many records. Not thread-safe.
 */
final class SnapshotProof {
    /** The number of records between two checks for interruption. */
    private static final int INTERRUPT_STEP = 65_536;

    private final JournalSource journal;
    private final Runnable pause;

    /**
     * @param pause called regularly to yield the CPU
     */
    SnapshotProof(JournalSource journal, Runnable pause) {
        this.journal = journal;
        this.pause = pause;
    }

    SnapshotProof(JournalSource journal) {
        this(journal, BackgroundPause::rest);
    }

    /** The state of the live ledger between two records. */
    @SuppressWarnings("ArrayRecordComponent") // Claims are never compared with equals.
    record Claim(long sequence, long retainFrom, byte[] state) {
        /** Captures the ledger's current state. Call it on the ledger's thread. */
        static Claim of(Accounting books) {
            return new Claim(books.lastSequence(), books.retainFrom(), books.state());
        }
    }

    /**
     * Verifies the claimed state against the journal, and returns it as a snapshot.
     *
     * @param base an older, verified snapshot; if empty, the journal is read from its first record
     * @throws IllegalStateException if the ledger differs from the journal
     * @throws JournalException if the journal cannot be read, or does not begin at record 1 and there is no base
     */
    LedgerSnapshot prove(Claim claim, Optional<LedgerSnapshot> base) {
        long first = journal.firstSequence();
        if (base.isEmpty() && first != 1) {
            throw new JournalException("the journal begins at record " + first
                    + " and no older snapshot is readable, so the ledger cannot be verified");
        }
        return recompute(claim, base);
    }

    /** Like {@link #prove}, but without a base it starts at the journal's first record even if that is not record 1. */
    LedgerSnapshot recompute(Claim claim, Optional<LedgerSnapshot> base) {
        LedgerSnapshot computed = compute(claim.sequence, base);
        if (!Arrays.equals(computed.state(), claim.state)) {
            throw new IllegalStateException("at record " + claim.sequence
                    + " the ledger in memory differs from the replayed one: digest "
                    + LedgerSnapshot.digest(claim.state)
                    + ", recomputed " + computed.digest() + ", first difference at byte "
                    + Arrays.mismatch(computed.state(), claim.state) + " of " + claim.state.length);
        }
        return computed.with(List.of(), claim.retainFrom);
    }

    /** Returns the snapshot obtained by replaying the journal up to the given record. */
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

    /** Returns the pool's snapshot with the ledger of one more coin added, as of the same record. */
    static LedgerSnapshot withCoin(LedgerSnapshot pool, String chain, String ticker, LedgerSnapshot its) {
        List<CoinState> coins = new ArrayList<>(pool.coins());
        coins.add(new CoinState(chain, ticker, its.format(), its.state()));
        return pool.with(coins, its.retainFrom());
    }
}
