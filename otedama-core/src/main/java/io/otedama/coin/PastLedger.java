package io.otedama.coin;

import io.otedama.accounting.Accounting;
import io.otedama.block.BlockClaim;
import io.otedama.block.BlockClaim.Finding;
import io.otedama.block.BlockListener.TrackedBlock;
import io.otedama.coin.JournalStarts.Start;
import io.otedama.spi.JournalSource;
import io.otedama.spi.LedgerStore;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Recomputes a coin's ledger as it was when a block was found.
 */
public final class PastLedger {
    /** Claims of older versions store their time in whole seconds. */
    private static final long SECOND_MS = 1_000;

    private final JournalSource journal;
    private final @Nullable LedgerStore snapshots;
    private final LongSupplier durable;

    /**
     * @param snapshots the snapshot store, or null if there is none
     * @param durable supplies the sequence of the journal's last durable record, which is the position of a block found
     *     now
     */
    public PastLedger(JournalSource journal, @Nullable LedgerStore snapshots, LongSupplier durable) {
        this.journal = journal;
        this.snapshots = snapshots;
        this.durable = durable;
    }

    public JournalSource journal() {
        return journal;
    }

    public @Nullable LedgerStore snapshots() {
        return snapshots;
    }

    public LongSupplier durable() {
        return durable;
    }

    /**
     * Returns the sequence of the last record that was durable when a block was found. Claims of older versions do not
     * store it, but they were found at the end of a run, which their job or their time identifies.
     *
     * @return 0 if the journal has no records of that run; empty if neither the claim nor the journal shows when the
     *     block was found
     */
    Optional<Long> sequenceWhenFound(BlockClaim claim) {
        Finding finding = claim.finding();
        if (finding.boot() != 0) {
            return Optional.of(finding.sequence());
        }
        boolean hasTime = finding.epochMillis() != 0;
        Predicate<Start> startedBefore = start -> !hasTime || start.epochMillis < finding.epochMillis() + SECOND_MS;
        JournalStarts starts = JournalStarts.of(journal);
        Optional<Start> run = starts.find(startedBefore.and(start -> hasJob(start, claim.block())));
        if (run.isEmpty() && hasTime) {
            run = starts.find(startedBefore);
            if (run.isEmpty()) {
                return Optional.of(0L);
            }
        }
        return run.filter(Start::hasEnded).map(Start::lastSequence);
    }

    private static boolean hasJob(Start start, TrackedBlock block) {
        return start.hasEnded()
                && start.job(block.jobNumber())
                        .filter(job -> job.height() == block.height())
                        .isPresent();
    }

    /**
     * Recomputes the ledger as of a record; the caller closes it. After a power loss or the restore of an older copy,
     * the journal may have lost the end of that run and reused its sequence numbers. The replay then stops at the last
     * surviving record of the run.
     *
     * @param boot the boot number of the run that wrote the record; 0 to skip that check
     * @param shouldStop tested after each record; stops the replay immediately
     * @return empty if the ledger can no longer be recomputed
     */
    Optional<Accounting> at(long sequence, long boot, Predicate<Accounting> shouldStop) {
        OfflineReplay replay = new OfflineReplay(journal, snapshots);
        Optional<Accounting> accounting = replay.runTo(sequence, shouldStop);
        if (boot == 0 || accounting.isEmpty() || accounting.get().bootNumber() == boot) {
            return accounting;
        }
        accounting.get().close();
        return JournalStarts.of(journal)
                .find(start -> start.boot == boot)
                .flatMap(start -> replay.runTo(Math.min(sequence, start.lastSequence()), shouldStop));
    }

    /** Returns the ledger state of the newest valid snapshot from before an event. */
    public Optional<byte[]> stateBefore(Predicate<Accounting> hasHappened) {
        return new OfflineReplay(journal, snapshots).stateBefore(hasHappened);
    }

    /** Returns the ledger state of the oldest snapshot from which the journal can be replayed. */
    public Optional<byte[]> oldestState() {
        return new OfflineReplay(journal, snapshots).oldestState();
    }
}
