package io.otedama.snapshot;

import io.otedama.spi.ShareJournal;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;

/**
 * Lets a journal drop what snapshots replace, unless coins were once mined along whose books snapshots do not have: what miners are
 * owed there must be known when the coin comes back. One thread at a time.
 *
 * @deprecated public for the pool's own modules alone; a pool that has a {@code LedgerStore} keeps what its merged coins need by itself
 */
@Deprecated(forRemoval = true)
public final class MergedRetention implements LongConsumer {
    private final ShareJournal journal;
    private final BooleanSupplier inSnapshots;
    private long searched;
    private boolean hasCoins;

    /**
     * @param inSnapshots whether snapshots have the books of all coins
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
