package io.otedama.snapshot;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.LedgerReplay;
import io.otedama.error.JournalException;
import io.otedama.internal.BackgroundPause;
import io.otedama.ledger.StateBytes;
import io.otedama.spi.CoinState;
import io.otedama.spi.JournalSource;
import io.otedama.spi.LedgerSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Verifies the live ledger by recomputing it from an older snapshot, or from the start, outside the share pipeline. It
 * takes about as long as a start-up that replays as many records. Not thread-safe.
 */
final class SnapshotProof {
    /** The number of records between two checks for interruption. */
    private static final int INTERRUPT_CHECK_RECORDS = 65_536;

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
        this(journal, BackgroundPause::sleepBriefly);
    }

    /** The state of the live ledger between two records. */
    @SuppressWarnings("ArrayRecordComponent") // Claims are never compared with equals.
    record Claim(long sequence, long retainFrom, byte[] state) {
        /** Captures the ledger's current state. Call it on the ledger's thread. */
        static Claim of(Accounting accounting) {
            return new Claim(accounting.lastSequence(), accounting.retainFrom(), accounting.state());
        }
    }

    /**
     * Verifies the claimed state against the journal, and returns it as a snapshot.
     *
     * @param base an older, verified snapshot; if empty, the journal is read from its first record
     * @throws IllegalStateException if the ledger differs from the journal
     * @throws JournalException if the journal cannot be read, or does not begin at record 1 and there is no base
     */
    LedgerSnapshot verify(Claim claim, Optional<LedgerSnapshot> base) {
        long first = journal.firstSequence();
        if (base.isEmpty() && first != 1) {
            throw new JournalException("the journal begins at record " + first
                    + " and no older snapshot is readable, so the ledger cannot be verified");
        }
        return recompute(claim, base);
    }

    /** Like {@link #verify}, but without a base it starts at the journal's first record even if that is not record 1. */
    LedgerSnapshot recompute(Claim claim, Optional<LedgerSnapshot> base) {
        return compute(claim.sequence, base, replayed -> requireEqual(claim, replayed))
                .with(List.of(), claim.retainFrom);
    }

    private static byte[] requireEqual(Claim claim, Accounting replayed) {
        int mismatch = StateBytes.mismatch(replayed::write, claim.state);
        if (mismatch >= 0) {
            throw new IllegalStateException("at record " + claim.sequence
                    + " the ledger in memory differs from the replayed one: digest "
                    + LedgerSnapshot.digest(claim.state)
                    + ", recomputed " + replayed.digest() + ", first difference at byte "
                    + mismatch + " of " + claim.state.length);
        }
        return claim.state;
    }

    /** Returns the snapshot obtained by replaying the journal up to the given record. */
    LedgerSnapshot compute(long sequence, Optional<LedgerSnapshot> base) {
        return compute(sequence, base, replayed -> StateBytes.of(replayed::write));
    }

    private LedgerSnapshot compute(long sequence, Optional<LedgerSnapshot> base, Function<Accounting, byte[]> state) {
        long from = base.map(LedgerSnapshot::replayFrom).orElse(journal.firstSequence());
        ReplayReach reach = new ReplayReach();
        BackgroundPause throttle = new BackgroundPause(pause);
        try (LedgerReplay replay =
                LedgerReplay.from(journal, base.map(LedgerSnapshot::state).orElse(null))) {
            replay.readingFrom(from).observing(record -> {
                reach.onRecord(record);
                checkInterrupted(record.sequence());
                throttle.afterRecord();
            });
            if (!replay.advanceTo(sequence)) {
                throw new JournalException("the journal ends before record " + sequence);
            }
            return snapshot(
                    sequence, replay.accounting(), state.apply(replay.accounting()), reach.replayFrom(sequence));
        }
    }

    private static void checkInterrupted(long lastRead) {
        if (lastRead % INTERRUPT_CHECK_RECORDS == 0 && Thread.currentThread().isInterrupted()) {
            throw new JournalException("interrupted at record " + lastRead);
        }
    }

    private static LedgerSnapshot snapshot(long sequence, Accounting accounting, byte[] state, long replayFrom) {
        return new LedgerSnapshot(
                sequence,
                accounting.stateFormat(),
                accounting.poolName(),
                accounting.genesis(),
                LedgerSnapshot.digest(state),
                replayFrom,
                Math.min(replayFrom, accounting.retainFrom()),
                state);
    }

    /** Returns the pool's snapshot with the ledger of one more coin added, as of the same record. */
    static LedgerSnapshot withCoin(
            LedgerSnapshot poolSnapshot, String chain, String ticker, LedgerSnapshot coinSnapshot) {
        List<CoinState> coins = new ArrayList<>(poolSnapshot.coins());
        coins.add(new CoinState(chain, ticker, coinSnapshot.format(), coinSnapshot.state()));
        return poolSnapshot.with(coins, coinSnapshot.retainFrom());
    }
}
