package io.otedama.coin;

import io.otedama.accounting.Accounting;
import io.otedama.block.BlockClaim;
import io.otedama.block.BlockClaim.Finding;
import io.otedama.block.BlockListener.TrackedBlock;
import io.otedama.coin.JournalStarts.Start;
import io.otedama.snapshot.StoredSnapshots;
import io.otedama.spi.JournalSource;
import io.otedama.spi.LedgerSnapshot;
import io.otedama.spi.LedgerStore;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Recomputes a coin's ledger as it was when a block was found.
 */
public final class PastLedger {
    /** Older claims have their time in whole seconds. */
    private static final long SECOND_MS = 1_000;

    private final JournalSource journal;
    private final @Nullable LedgerStore snapshots;
    private final LongSupplier durable;

    /**
     * @param snapshots null: there are none
     * @param durable the journal's last durable record: the moment of a block that is found now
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
     * The last record that was durable then. Claims of older versions do not say it: they were found at the end of a start, which their job
     * or their time tells.
     *
     * @return 0 when the journal has nothing of that start; empty when the claim says nothing of its time and the journal does not tell
     */
    Optional<Long> moment(BlockClaim claim) {
        Finding finding = claim.finding();
        if (finding.boot() != 0) {
            return Optional.of(finding.sequence());
        }
        boolean hasTime = finding.epochMillis() != 0;
        Predicate<Start> before = start -> !hasTime || start.epochMillis < finding.epochMillis() + SECOND_MS;
        JournalStarts starts = JournalStarts.of(journal);
        Optional<Start> its = starts.find(before.and(start -> hasJob(start, claim.block())));
        if (its.isEmpty() && hasTime) {
            its = starts.find(before);
            if (its.isEmpty()) {
                return Optional.of(0L);
            }
        }
        return its.filter(Start::hasEnded).map(Start::lastSequence);
    }

    private static boolean hasJob(Start start, TrackedBlock block) {
        return start.hasEnded()
                && start.job(block.jobNumber())
                        .filter(job -> job.height() == block.height())
                        .isPresent();
    }

    /**
     * The ledger as of that record; the caller closes it. A power loss or an older copy may have cost the journal the
     * end of that start, whose numbers were then given out again: what is left of it counts.
     *
     * @param boot the start whose record it is; 0 when that is certain
     * @param isOver asked after each record: the replay ends at once
     * @return empty when they cannot be recomputed any more
     */
    Optional<Accounting> at(long moment, long boot, Predicate<Accounting> isOver) {
        OfflineReplay replay = new OfflineReplay(journal, snapshots);
        Optional<Accounting> books = replay.runTo(moment, isOver);
        if (boot == 0 || books.isEmpty() || books.get().bootNumber() == boot) {
            return books;
        }
        books.get().close();
        return JournalStarts.of(journal)
                .find(start -> start.boot == boot)
                .flatMap(start -> replay.runTo(Math.min(moment, start.lastSequence()), isOver));
    }

    /** Returns the ledger state of the oldest snapshot that the journal continues. */
    public Optional<byte[]> oldestState() {
        return new StoredSnapshots(snapshots, journal, unusable -> {}).oldest().map(LedgerSnapshot::state);
    }
}
