package io.otedama.snapshot;

import io.otedama.spi.ShareJournal;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;

/**
 * Allows the journal to delete old records once snapshots cover them. Records are kept if they hold the ledger of a
 * formerly merge-mined coin that is not in the snapshots, because its balances are needed if the coin is mined again.
 * Not thread-safe.
 *
 * @deprecated public for the pool's own modules alone; a pool that has a {@code LedgerStore} keeps what its merged
 *     coins need by itself
 */
@Deprecated(forRemoval = true)
public final class MergedRetention implements LongConsumer {
    private final ShareJournal journal;
    private final BooleanSupplier inSnapshots;
    private long searched;
    private boolean hasCoins;

    /**
     * @param inSnapshots whether snapshots hold the ledgers of all coins
     */
    public MergedRetention(ShareJournal journal, BooleanSupplier inSnapshots) {
        this.journal = journal;
        this.inSnapshots = inSnapshots;
    }

    @Override
    public void accept(long retainFrom) {
        boolean hasAll = inSnapshots.getAsBoolean();
        hasCoins = !hasAll && (hasCoins || findCoins());
        if (!hasCoins) {
            journal.retain(retainFrom);
        }
    }

    /** Also behind what is retained: who has an address there, and with which number, older records say. */
    private boolean findCoins() {
        long end = journal.durableSequence();
        boolean found = !CoinsStart.chains(journal, Math.max(journal.firstSequence(), searched + 1))
                .isEmpty();
        searched = found ? searched : end;
        return found;
    }
}
