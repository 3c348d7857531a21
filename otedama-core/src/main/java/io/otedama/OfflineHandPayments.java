package io.otedama;

import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.coin.OfflineBooks;
import io.otedama.payment.HandPayments;
import io.otedama.spi.LedgerStore;
import io.otedama.spi.PoolClock;
import io.otedama.spi.ShareJournal;
import java.util.Map;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** Tells the books of a stopped pool what its operator paid without a wallet of the pool. One thread. */
public final class OfflineHandPayments {
    private final @Nullable LedgerStore snapshots;
    private final LongConsumer progress;

    /**
     * @param snapshots where the books begin: nothing before the newest good one is read; null: there are none. Used and not closed
     * @param progress told the sequence from time to time
     */
    public OfflineHandPayments(@Nullable LedgerStore snapshots, LongConsumer progress) {
        this.snapshots = snapshots;
        this.progress = progress;
    }

    /**
     * Counts a transaction as a payment that is final. On return its records are durable.
     *
     * @param chain of any coin that the pool earns, its own or a merged one
     * @param journal open for writing, so that nobody else writes meanwhile; not closed
     * @param paid base units by the miner's account
     * @throws io.otedama.error.PoolException as of {@link HandPayments#book}
     * @throws io.otedama.error.JournalException when the journal cannot be read or written, has lost records, is empty, or is of a chain
     *     that is not built in
     */
    public void book(Network chain, ShareJournal journal, Hash256 txid, Map<String, Long> paid) {
        try (OfflineBooks books = OfflineCoin.open(chain, journal, snapshots, progress)) {
            books.pipeline().start();
            new HandPayments(books.gate(), books.chain(), PoolClock.system()).book(txid, paid);
        }
    }

    /**
     * @deprecated use {@link #book(Network, ShareJournal, Hash256, Map)}
     */
    @Deprecated
    public void book(ShareJournal journal, @Nullable Network coin, Hash256 txid, Map<String, Long> paid) {
        book(OfflineCoin.orOwn(coin, journal, snapshots), journal, txid, paid);
    }
}
