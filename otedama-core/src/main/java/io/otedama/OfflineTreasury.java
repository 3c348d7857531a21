package io.otedama;

import io.otedama.accounting.Accounting;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.coin.OfflineLedgerWriter;
import io.otedama.coin.OfflineReplay;
import io.otedama.spi.JournalSource;
import io.otedama.spi.LedgerStore;
import io.otedama.spi.PoolClock;
import io.otedama.spi.ShareJournal;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The operations of {@link Treasury} on a pool's journal, for commands. Those that take a {@link JournalSource} only read
 * and may run beside the pool; those that take a {@link ShareJournal} need it stopped. Not thread-safe.
 */
public final class OfflineTreasury {
    private final Network chain;
    private final @Nullable LedgerStore snapshots;
    private final LongConsumer progress;

    /**
     * @param chain of the pool's own coin or of a merge-mined one
     * @param snapshots the pool's; null if there are none. Not closed here
     * @param progress receives the current sequence from time to time
     */
    public OfflineTreasury(Network chain, @Nullable LedgerStore snapshots, LongConsumer progress) {
        this.chain = chain;
        this.snapshots = snapshots;
        this.progress = progress;
    }

    /** Returns the finances without the wallet's funds; see {@link Finances#withWallet}. */
    public Finances finances(JournalSource journal) {
        try (Accounting books = replay(journal).latest()) {
            return Finances.of(books);
        }
    }

    /** See {@link Treasury#preview(Withdrawal)}. */
    public Withdrawal.Report preview(JournalSource journal, Withdrawal withdrawal) {
        try (Accounting books = replay(journal).latest()) {
            return TreasuryRules.check(books, withdrawal);
        }
    }

    /** See {@link Treasury#preview(Reversal)}. */
    public Reversal.Report preview(JournalSource journal, Reversal reversal) {
        OfflineReplay replay = replay(journal);
        try (Accounting books = replay.latest()) {
            TreasuryRules.check(books, reversal);
        }
        return TreasuryRules.report(reversal, TreasuryRules.plan(replay, reversal), null);
    }

    /** See {@link Treasury#withdraw}. */
    public Withdrawal.Report withdraw(ShareJournal journal, Withdrawal withdrawal) {
        return write(journal, treasury -> treasury.withdraw(withdrawal));
    }

    /** See {@link Treasury#reverse}. */
    public Reversal.Report reverse(ShareJournal journal, Reversal reversal) {
        return write(journal, treasury -> treasury.reverse(reversal));
    }

    /** See {@link Treasury#earnings}. */
    public EarningsReport earnings(JournalSource journal) {
        try (Accounting books = replay(journal).latest()) {
            return EarningsReport.of(books);
        }
    }

    /**
     * Returns how a transaction from an upstream pool was divided, once for each earnings account that it paid. Empty
     * if it is unknown or unassigned, or was shared before the oldest journal record.
     */
    public List<ReceiptStatement> explain(JournalSource journal, Hash256 txid) {
        return ReceiptRules.explain(replay(journal), txid);
    }

    /** See {@link Treasury#preview(Assignment)}. */
    public ReceiptStatement preview(JournalSource journal, Assignment assignment) {
        try (Accounting books = replay(journal).latest()) {
            return ReceiptRules.check(books, assignment);
        }
    }

    /** See {@link Treasury#assign}. */
    public ReceiptStatement assign(ShareJournal journal, Assignment assignment) {
        return write(journal, treasury -> treasury.assign(assignment));
    }

    /** See {@link Treasury#preview(WriteOff)}. */
    public WriteOff.Report preview(JournalSource journal, WriteOff writeOff) {
        try (Accounting books = replay(journal).latest()) {
            return ReceiptRules.check(books, writeOff);
        }
    }

    /** See {@link Treasury#writeOff}. */
    public WriteOff.Report writeOff(ShareJournal journal, WriteOff writeOff) {
        return write(journal, treasury -> treasury.writeOff(writeOff));
    }

    private <T> T write(ShareJournal journal, Function<Treasury, T> operation) {
        try (OfflineLedgerWriter books = OfflineCoin.open(chain, journal, snapshots, progress)) {
            books.pipeline().start();
            return operation.apply(new Treasury(books.gate(), replay(journal), null, PoolClock.system(), this));
        }
    }

    private OfflineReplay replay(JournalSource journal) {
        OfflineCoin coin = OfflineCoin.of(chain, OfflineLedgerWriter.ownChain(journal, snapshots));
        LedgerStore ofCoin = snapshots == null ? null : coin.snapshots(snapshots);
        return new OfflineReplay(coin.journal(journal), ofCoin, progress, note -> {});
    }
}
