package io.otedama;

import io.otedama.coin.PastLedger;
import io.otedama.error.FeedPositionException;
import io.otedama.error.JournalException;
import io.otedama.internal.SafeClose;
import io.otedama.ledger.LedgerEntry;
import io.otedama.ledger.LedgerPosition;
import io.otedama.offline.FeedReader;
import io.otedama.pipeline.BackupWait;
import io.otedama.spi.JournalSource;
import io.otedama.spi.LedgerStore;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A resumable feed of every change to the balances of one coin, in journal order. An application that saves each entry
 * and its position in one transaction mirrors the ledger exactly once. Not thread-safe.
 *
 * <pre>{@code
 * try (LedgerFeed feed = LedgerFeed.open(coin, LedgerPosition.parse(savedPosition))) {
 *     for (Optional<LedgerEntry> next = feed.poll(); next.isPresent(); next = feed.poll()) {
 *         save(next.get(), feed.position().toString()); // in one transaction
 *     }
 * }
 * }</pre>
 *
 * <p>The feed recomputes the ledger from journal records that are durable and, with a continuous backup, backed up. It
 * does not hold back journal pruning. It holds its own copy of the ledger, and opening it replays the journal from the last snapshot before
 * the position. Keep it open between polls.
 */
public final class LedgerFeed implements AutoCloseable {
    private final FeedReader reader;
    private final JournalSource journal;
    private final Runnable awaitChanges;

    private LedgerFeed(FeedReader reader, JournalSource journal, Runnable awaitChanges) {
        this.reader = reader;
        this.journal = journal;
        this.awaitChanges = awaitChanges;
    }

    /**
     * Opens the feed of a running pool's coin. Close it before the pool.
     *
     * @param after the last saved position, {@link LedgerPosition#START} or {@link LedgerPosition#LATEST}
     * @throws FeedPositionException if the feed can never resume at that position
     * @throws JournalException if the journal cannot be read
     */
    public static LedgerFeed open(PoolCoin coin, LedgerPosition after) {
        PastLedger history = coin.accounting().history();
        return open(history.journal(), history.snapshots(), after, coin.changes()::awaitDurable);
    }

    /**
     * Opens the feed of stored data, in any process, whether or not the pool is running. A payout scheme from a plug-in
     * must be on the class path. The feed closes neither the journal nor the snapshots.
     *
     * @param journal the pool's journal; for a merge-mined coin, its view from {@code OfflineCoin.journal}
     * @param snapshots the coin's snapshots; if null, the journal must be complete and is replayed from its start
     * @param after the last saved position, {@link LedgerPosition#START} or {@link LedgerPosition#LATEST}
     * @throws FeedPositionException if the feed can never resume at that position
     * @throws JournalException if the journal cannot be read, or is a replica that has not reached the position yet
     */
    public static LedgerFeed open(JournalSource journal, @Nullable LedgerStore snapshots, LedgerPosition after) {
        return open(journal, snapshots, after, () -> {});
    }

    private static LedgerFeed open(
            JournalSource journal, @Nullable LedgerStore snapshots, LedgerPosition after, Runnable awaitChanges) {
        FeedReader reader = new FeedReader(journal, snapshots, after);
        return SafeClose.onFailure(reader, () -> {
            reader.resume();
            return new LedgerFeed(reader, journal, awaitChanges);
        });
    }

    /**
     * Returns the next entry. Reads past any number of shares, and waits only for a change that its
     * running pool is just writing to the journal. After an exception,
     * close the feed and open a new one.
     *
     * @return empty if there is no new entry yet; poll again later
     * @throws FeedPositionException if the pool has pruned records that this feed had not read
     * @throws JournalException if the journal cannot be read
     */
    public Optional<LedgerEntry> poll() {
        awaitChanges.run();
        return Optional.ofNullable(reader.next(Long.MAX_VALUE));
    }

    /**
     * Has a running pool back up its changes now, so that {@link #poll} returns all that its events have announced. Only a
     * pool with a continuous backup needs this call; its entries otherwise appear with the next regular upload.
     *
     * @throws io.otedama.error.BackupPendingException if the upload fails or takes more than ten seconds
     */
    public void awaitBackup() {
        awaitChanges.run();
        BackupWait.await(journal, "the ledger feed lacks the entries that are not yet backed up");
    }

    /**
     * Returns the position after the last entry or, after an empty poll, after the last record. Save it then too: a pool
     * may go for days without an entry, and an old position is slower to resume from and may be pruned.
     */
    public LedgerPosition position() {
        return reader.position();
    }

    /** Ends this feed. The journal and the snapshots stay open. */
    @Override
    public void close() {
        reader.close();
    }
}
