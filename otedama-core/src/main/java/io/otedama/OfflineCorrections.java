package io.otedama;

import io.otedama.accounting.Accounting;
import io.otedama.chain.Network;
import io.otedama.coin.OfflineBooks;
import io.otedama.coin.OfflineReplay;
import io.otedama.error.JournalException;
import io.otedama.spi.JournalSource;
import io.otedama.spi.LedgerStore;
import io.otedama.spi.PoolClock;
import io.otedama.spi.ShareJournal;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** Money that an operator moves in the journal of a stopped pool, by the rules of {@link LedgerCorrections}. One thread. */
public final class OfflineCorrections {
    private final @Nullable LedgerStore snapshots;
    private final LongConsumer progress;
    private final Consumer<String> notes;

    /**
     * @param snapshots where the books begin: nothing before the newest good one is read; null: there are none. Used and not closed
     * @param progress told the sequence from time to time
     * @param notes told what the journal's reader has to say about the books
     */
    public OfflineCorrections(@Nullable LedgerStore snapshots, LongConsumer progress, Consumer<String> notes) {
        this.snapshots = snapshots;
        this.progress = progress;
        this.notes = notes;
    }

    /**
     * What a correction would do now; writes nothing. The pool may run.
     *
     * @param chain of any coin that the pool earns, its own or a merged one
     * @throws io.otedama.error.ConfigurationException when it is never allowed
     * @throws io.otedama.error.PoolException when it is not possible now; says why, and what to do
     * @throws JournalException when the journal cannot be read, or no pool has started with it
     */
    public CorrectionReport preview(Network chain, JournalSource journal, Correction wish) {
        OfflineCoin coin = OfflineCoin.of(chain, OfflineBooks.ownChain(journal, snapshots));
        LedgerStore its = snapshots == null ? null : coin.snapshots(snapshots);
        try (Accounting books = new OfflineReplay(coin.journal(journal), its, progress, notes).latest()) {
            return new CorrectionRules(books, chain).check(wish);
        }
    }

    /** The same of the pool's own coin. */
    public CorrectionReport preview(JournalSource journal, Correction wish) {
        return preview(OfflineBooks.ownChain(journal, snapshots), journal, wish);
    }

    /**
     * @deprecated use {@link #preview(Network, JournalSource, Correction)}
     */
    @Deprecated
    public CorrectionReport preview(JournalSource journal, @Nullable Network coin, Correction wish) {
        return preview(OfflineCoin.orOwn(coin, journal, snapshots), journal, wish);
    }

    /**
     * Moves the money. On return the record is durable.
     *
     * @param chain of any coin that the pool earns, its own or a merged one
     * @param journal open for writing, so that nobody else writes meanwhile
     * @throws io.otedama.error.ConfigurationException when it is never allowed
     * @throws io.otedama.error.PoolException when it is not possible now; says why, and what to do
     * @throws JournalException when the journal cannot be read or written, or has lost records
     */
    public CorrectionReport write(Network chain, ShareJournal journal, Correction wish) {
        try (OfflineBooks books = OfflineCoin.open(chain, journal, snapshots, progress)) {
            books.pipeline().start();
            return new LiveCorrections(books.gate(), books.chain(), PoolClock.system()).write(wish);
        }
    }

    /** The same of the pool's own coin. */
    public CorrectionReport write(ShareJournal journal, Correction wish) {
        return write(OfflineBooks.ownChain(journal, snapshots), journal, wish);
    }

    /**
     * @deprecated use {@link #write(Network, ShareJournal, Correction)}
     */
    @Deprecated
    public CorrectionReport write(ShareJournal journal, @Nullable Network coin, Correction wish) {
        return write(OfflineCoin.orOwn(coin, journal, snapshots), journal, wish);
    }
}
