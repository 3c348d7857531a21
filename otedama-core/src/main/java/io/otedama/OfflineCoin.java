package io.otedama;

import io.otedama.accounting.MergedJournal;
import io.otedama.chain.Network;
import io.otedama.coin.OfflineBooks;
import io.otedama.error.JournalException;
import io.otedama.host.LoggedErrors;
import io.otedama.payment.PaymentPolicy;
import io.otedama.snapshot.BooksStart;
import io.otedama.snapshot.CoinSnapshots;
import io.otedama.snapshot.CoinsStart;
import io.otedama.snapshot.StoredSnapshots;
import io.otedama.spi.CoinState;
import io.otedama.spi.JournalSource;
import io.otedama.spi.LedgerSnapshot;
import io.otedama.spi.LedgerStore;
import io.otedama.spi.ShareJournal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A coin of a pool, which it earns or has earned: its own, or one that is mined along. What {@link OfflineLedger} and {@link LedgerAudit} do with the pool's journal and
 * snapshots they do with those of the coin, too.
 *
 * <p>The pool's journal wraps the records of merged coins, and its snapshots hold their books. Only this class knows that: its users
 * treat all coins alike.
 *
 * @param chain name of its chain
 * @param ticker by which miners name their addresses there
 */
public record OfflineCoin(String chain, String ticker) {
    /** The pool's own, which is the first of its coins; its journal and snapshots are the pool's. */
    public static final OfflineCoin OWN = new OfflineCoin("", "");

    public static OfflineCoin of(Network network) {
        return new OfflineCoin(network.name(), network.rules().ticker());
    }

    /** The coin on that chain, of a pool whose own is on the other. */
    static OfflineCoin of(Network chain, Network own) {
        return chain.name().equals(own.name()) ? OWN : of(chain);
    }

    /** The books of a stopped pool's coin, to go on with. The caller starts their pipeline. */
    static OfflineBooks open(
            Network chain, ShareJournal journal, @Nullable LedgerStore snapshots, LongConsumer progress) {
        OfflineBooks pool = OfflineBooks.open(journal, snapshots, progress, new LoggedErrors());
        return of(chain, pool.chain()).locate(() -> pool, name -> pool.merged(chain, journal, snapshots));
    }

    /** The pool's own, then {@link #all} others. */
    public static List<OfflineCoin> ofPool(JournalSource journal, LedgerStore snapshots, Consumer<String> unknown) {
        return Stream.concat(Stream.of(OWN), all(journal, snapshots, unknown).stream())
                .toList();
    }

    /**
     * Every merged coin that the journal or a snapshot knows, by the names of their chains. The {@link #journal} of a merged coin has none.
     *
     * @param unknown told of each whose chain is not known here, so that its books cannot be recomputed
     */
    public static List<OfflineCoin> all(JournalSource journal, LedgerStore snapshots, Consumer<String> unknown) {
        if (!journal.isPoolPaid()) {
            return List.of(); // its wrapped records only hold the places of what is about other chains
        }
        Map<String, OfflineCoin> found = new TreeMap<>();
        StoredSnapshots stored =
                new StoredSnapshots(snapshots, journal, note -> {}); // an audit of the pool's own books tells
        for (long sequence : stored.sequences()) {
            for (CoinState coin :
                    stored.load(sequence).map(LedgerSnapshot::coins).orElse(List.of())) {
                found.put(coin.chain(), new OfflineCoin(coin.chain(), coin.ticker()));
            }
        }
        for (String chain : CoinsStart.chains(journal, journal.firstSequence())) {
            if (!found.containsKey(chain)) {
                Network.named(chain)
                        .ifPresentOrElse(network -> found.put(chain, of(network)), () -> unknown.accept(chain));
            }
        }
        return new ArrayList<>(found.values());
    }

    /**
     * The coin of this chain; null: the pool's own.
     *
     * @deprecated use {@link #of(Network)} or {@link #OWN}
     */
    @Deprecated
    public static OfflineCoin ofNullable(@Nullable Network network) {
        return network == null ? OWN : of(network);
    }

    /** For the deprecated forms, in which null is the pool's own coin. */
    static Network orOwn(@Nullable Network coin, JournalSource pool, @Nullable LedgerStore snapshots) {
        return coin == null ? OWN.requireNetwork(pool, snapshots) : coin;
    }

    public boolean isOwn() {
        return chain.isEmpty();
    }

    /** The chain of its books; empty as long as the journal does not say. */
    public Optional<Network> network(OfflineLedger books) {
        return locate(books::network, Network::named);
    }

    /** The same without recomputing the books. */
    public Optional<Network> network(JournalSource pool, @Nullable LedgerStore snapshots) {
        return locate(() -> BooksStart.chainOf(pool, snapshots), Network::named);
    }

    /**
     * The chain of its books, for whoever writes to them.
     *
     * @throws JournalException when it is not known; says why
     */
    public Network requireNetwork(JournalSource pool, @Nullable LedgerStore snapshots) {
        return locate(() -> Optional.of(OfflineBooks.ownChain(pool, snapshots)), Network::named)
                .orElseThrow(() -> new JournalException("the definition of " + chain + " is missing"));
    }

    /** How a running pool pays it on that chain, unless its settings say otherwise. */
    public PaymentPolicy defaultPayments(Network network) {
        return locate(() -> PaymentPolicy.defaults(network), name -> MergedCoin.defaultPayments(network));
    }

    /** Whether that is its ticker or its chain, in capitals or small letters. */
    public boolean isCalled(String name) {
        return name.equalsIgnoreCase(ticker) || name.equalsIgnoreCase(chain);
    }

    /** The coin's own journal, as the pool's has it. */
    public JournalSource journal(JournalSource pool) {
        return locate(() -> pool, name -> new MergedJournal(pool, name, ticker));
    }

    /** The coin's own snapshots, as the pool's have them. */
    public LedgerStore snapshots(LedgerStore pool) {
        return locate(() -> pool, name -> new CoinSnapshots(pool, name));
    }

    /**
     * The coin's own query store.
     *
     * @param pool that of the pool
     * @param beside gives the one that lies beside it for a chain, as {@link io.otedama.spi.QueryStore#ofCoin} does
     */
    public <S> S store(S pool, Function<String, S> beside) {
        return locate(() -> pool, beside);
    }

    /** What the pool has is its own coin's, as it is. That of a merged coin lies inside or beside it, under the name of its chain. */
    private <T> T locate(Supplier<T> asItIs, Function<String, T> byChain) {
        return isOwn() ? asItIs.get() : byChain.apply(chain);
    }
}
