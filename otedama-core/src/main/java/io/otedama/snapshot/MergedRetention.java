package io.otedama.snapshot;

import io.otedama.annotation.Internal;
import io.otedama.spi.ShareJournal;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;

/**
 * Allows the journal to delete old records once snapshots cover them. Records are kept if they hold the ledger of a
 * formerly merge-mined coin that is not in the snapshots, because its balances are needed if the coin is mined again.
 * Not thread-safe.
 */
@Internal
public final class MergedRetention implements LongConsumer {
    private final ShareJournal journal;
    private final BooleanSupplier inSnapshots;
    private long searchedUpTo;
    private boolean hasMergedRecords;

    /**
     * Creates a retention policy for a journal.
     *
     * @param inSnapshots whether snapshots hold the ledgers of all coins
     */
    public MergedRetention(ShareJournal journal, BooleanSupplier inSnapshots) {
        this.journal = journal;
        this.inSnapshots = inSnapshots;
    }

    @Override
    public void accept(long retainFrom) {
        boolean allInSnapshots = inSnapshots.getAsBoolean();
        hasMergedRecords = !allInSnapshots && (hasMergedRecords || findMergedRecords());
        if (!hasMergedRecords) {
            journal.retain(retainFrom);
        }
    }

    /**
     * Returns whether the journal has records of a merge-mined coin. Records after the retention point count too,
     * because they depend on older records for the workers' ids and addresses.
     */
    private boolean findMergedRecords() {
        long end = journal.durableSequence();
        boolean found = !CoinsStart.chains(journal, Math.max(journal.firstSequence(), searchedUpTo + 1))
                .isEmpty();
        searchedUpTo = found ? searchedUpTo : end;
        return found;
    }
}
