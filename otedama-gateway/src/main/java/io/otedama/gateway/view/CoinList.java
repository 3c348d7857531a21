package io.otedama.gateway.view;

import io.otedama.CoinOutlook;
import io.otedama.LedgerCorrections;
import io.otedama.OfflineCoin;
import io.otedama.chain.Network;
import io.otedama.payment.PayoutRun;
import io.otedama.security.WorkerNames;
import io.otedama.spi.PoolClock;
import io.otedama.spi.PoolQuery;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The pool's coins, its own first and then the merge-mined ones. It hides the fact that {@link PoolSource} has separate
 * methods for the two kinds. Thread-safe.
 */
public final class CoinList {
    private final PoolSource pool;
    private final PictureCache pictures;
    private final EventTimes eventTimes;
    private final PoolClock clock;
    private final CoinViews own;
    private final Map<OfflineCoin, CoinViews> merged = new ConcurrentHashMap<>();

    /** The data sources of one coin. They are suppliers because the pool can start after its gateway. */
    record Source(
            Supplier<OfflineCoin> name,
            Supplier<PoolPicture> picture,
            Supplier<Optional<PoolQuery>> query,
            Supplier<Optional<PayoutRun>> payouts,
            Supplier<Optional<LedgerCorrections>> corrections) {}

    public CoinList(PoolSource pool, PictureCache pictures, EventTimes eventTimes, PoolClock clock) {
        this.pool = pool;
        this.pictures = pictures;
        this.eventTimes = eventTimes;
        this.clock = clock;
        this.own = views(new Source(this::ownCoin, pictures::current, pool::query, pool::payouts, pool::corrections));
    }

    private OfflineCoin ownCoin() {
        return pool.coins().stream()
                .findFirst()
                .map(coin -> OfflineCoin.of(coin.chain()))
                .orElseGet(() -> {
                    // The pool runs on another host, so its chain may not be defined here.
                    String chain = pictures.current().snapshot().network();
                    String ticker = pool.outlooks().stream()
                            .findFirst()
                            .map(CoinOutlook::ticker)
                            .or(() -> Network.named(chain)
                                    .map(network -> network.rules().ticker()))
                            .orElse(chain);
                    return new OfflineCoin(chain, ticker);
                });
    }

    private CoinViews views(OfflineCoin coin) {
        String ticker = coin.ticker();
        return views(new Source(
                () -> coin,
                () -> pictures.current().ofCoin(ticker, pool::merged),
                () -> pool.query(ticker),
                () -> pool.payouts(ticker),
                () -> pool.corrections(ticker)));
    }

    private CoinViews views(Source source) {
        return new CoinViews(pool, source, eventTimes, clock);
    }

    public List<CoinViews> all() {
        return Stream.concat(Stream.of(own), merged().stream()).toList();
    }

    public CoinViews own() {
        return own;
    }

    public List<CoinViews> merged() {
        return pool.mergedCoins().stream()
                .map(coin -> merged.computeIfAbsent(coin, this::views))
                .toList();
    }

    /**
     * Returns the canonical name of an account or worker, given any spelling that a login accepts. A name that is not an
     * address only has its worker part percent-encoded, as has every name before the pool has started.
     */
    public String canonicalName(String spelling) {
        String name = WorkerNames.withAsciiWorker(spelling);
        try {
            PoolPicture picture = own.picture();
            if (picture.miners().containsKey(name)) {
                return name;
            }
            String canonical = Network.named(picture.snapshot().network())
                    .map(chain -> WorkerNames.ofSubject(name, chain))
                    .orElse(name);
            if (!picture.miners().containsKey(canonical) && picture.worker(name).isPresent()) {
                return name;
            }
            return canonical.equals(name) ? canonicalMergedAddress(name) : canonical;
        } catch (PictureCache.NotStartedException e) {
            return name;
        }
    }

    /**
     * Returns the canonical form of a merge-mined coin's address if a worker mines to it, and otherwise the name
     * unchanged.
     */
    private String canonicalMergedAddress(String name) {
        for (CoinViews coin : merged()) {
            String address = Network.named(coin.name().chain())
                    .map(chain -> WorkerNames.canonical(name, chain))
                    .orElse(name);
            if (!address.equals(name) && coin.picture().miners().containsKey(address)) {
                return address;
            }
        }
        return name;
    }
}
