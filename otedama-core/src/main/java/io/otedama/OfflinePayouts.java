package io.otedama;

import io.otedama.chain.Network;
import io.otedama.coin.OfflineBooks;
import io.otedama.error.ConfigurationException;
import io.otedama.error.JournalException;
import io.otedama.host.LoggedErrors;
import io.otedama.internal.SafeClose;
import io.otedama.payment.PaymentPolicy;
import io.otedama.payment.PayoutRun;
import io.otedama.spi.LedgerStore;
import io.otedama.spi.PoolClock;
import io.otedama.spi.ShareJournal;
import io.otedama.spi.Wallet;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Pays what a stopped or killed pool owes: its books and its payments, without node and miners. Takes up every payment the pool
 * left open before it makes a new one, exactly as the pool itself does when it starts again.
 *
 * <pre>
 *   journal ──replay──&gt; books ──&gt; PayoutRun ──&gt; wallet
 *      ^──── intent, broadcast, confirmed ──┘
 * </pre>
 *
 * <p>Journals have one writer: open the pool's own with this only while the pool does not run. Owns journal and wallet.
 */
public final class OfflinePayouts implements AutoCloseable {
    private final ShareJournal journal;
    private final OfflineBooks books;
    private final PayoutRun run;

    private OfflinePayouts(ShareJournal journal, OfflineBooks books, PayoutRun run) {
        this.journal = journal;
        this.books = books;
        this.run = run;
    }

    /**
     * Reads the journal and begins to look after open payments.
     *
     * @param chain of any coin that the pool earns, its own or a merged one
     * @param snapshots where the books begin: nothing before the newest good one is read; null: there are none. Used and not closed
     * @param wallet opens the wallet of that chain, once the journal is read
     * @param policy a run happens when {@link PayoutRun#runNow} asks for it, whatever its interval says
     * @param progress told the sequence from time to time
     * @throws ConfigurationException when the policy is wrong
     * @throws JournalException when the journal cannot be read, has lost records, is empty, or is of a chain that is not built in
     */
    public static OfflinePayouts open(
            Network chain,
            ShareJournal journal,
            @Nullable LedgerStore snapshots,
            Function<Network, ? extends Wallet> wallet,
            PaymentPolicy policy,
            LongConsumer progress) {
        PaymentPolicy onRequest = policy.withSchedule(PaymentPolicy.ON_REQUEST, policy.checkInterval());
        if (!onRequest.problems().isEmpty()) {
            throw new ConfigurationException(onRequest.problems());
        }
        OfflineBooks books = OfflineCoin.open(chain, journal, snapshots, progress);
        Wallet opened = SafeClose.onFailure(books, () -> wallet.apply(books.chain()));
        books.pipeline().start();
        PayoutRun run =
                new PayoutRun(books.gate(), opened, onRequest, books.chain(), PoolClock.system(), new LoggedErrors());
        run.start();
        return new OfflinePayouts(journal, books, run);
    }

    /** The same of the pool's own coin. */
    public static OfflinePayouts open(
            ShareJournal journal,
            @Nullable LedgerStore snapshots,
            Function<Network, ? extends Wallet> wallet,
            PaymentPolicy policy,
            LongConsumer progress) {
        return open(OfflineBooks.ownChain(journal, snapshots), journal, snapshots, wallet, policy, progress);
    }

    /**
     * @deprecated use {@link #open(Network, ShareJournal, LedgerStore, Function, PaymentPolicy, LongConsumer)}
     */
    @Deprecated
    public static OfflinePayouts open(
            ShareJournal journal,
            @Nullable LedgerStore snapshots,
            @Nullable Network coin,
            Function<Network, ? extends Wallet> wallet,
            PaymentPolicy policy,
            LongConsumer progress) {
        return open(OfflineCoin.orOwn(coin, journal, snapshots), journal, snapshots, wallet, policy, progress);
    }

    /**
     * @deprecated use {@link #open(Network, ShareJournal, LedgerStore, Function, PaymentPolicy, LongConsumer)}
     */
    @Deprecated
    @SuppressWarnings("InlineMeSuggester") // its annotation would be a dependency of the core
    public static OfflinePayouts openMerged(
            ShareJournal journal,
            @Nullable LedgerStore snapshots,
            Network coin,
            Function<Network, ? extends Wallet> wallet,
            PaymentPolicy policy,
            LongConsumer progress) {
        return open(coin, journal, snapshots, wallet, policy, progress);
    }

    /**
     * Whether coinbases of this pool pay accounts themselves: then a block that the journal has not heard of yet may have paid what
     * is owed here.
     */
    public boolean paysInCoinbases() {
        return books.paysInCoinbases();
    }

    /** Plans, pays, cancels. */
    public PayoutRun run() {
        return run;
    }

    /** What is under way is finished by the next start, of this or of the pool. */
    @Override
    public void close() {
        SafeClose.close(run);
        SafeClose.close(books);
        SafeClose.close(journal);
    }
}
