package io.otedama;

import io.otedama.accounting.MergedBooks;
import io.otedama.block.BlockListener.TrackedBlock;
import io.otedama.chain.Network;
import io.otedama.coin.BlockFinders;
import io.otedama.coin.BooksOfThen;
import io.otedama.coin.CoinBooks;
import io.otedama.coin.MinedCoin;
import io.otedama.error.ErrorHandler;
import io.otedama.event.EventBus;
import io.otedama.event.PoolEvent;
import io.otedama.pipeline.MergedGate;
import io.otedama.session.Worker;
import io.otedama.session.WorkerTable;
import io.otedama.snapshot.CoinSnapshots;
import io.otedama.spi.BlockRecord.Status;
import io.otedama.spi.LedgerStore;
import io.otedama.spi.PoolClock;
import io.otedama.spi.QueryStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Every coin that a pool earns: its own first, then those that are mined along, in the order of its settings. Any thread. */
final class PoolCoins implements AutoCloseable {
    private final PoolSettings settings;
    private final EventBus events;
    private final PoolClock clock;
    private final BlockFinders finders;
    private final List<PoolCoin> all = new ArrayList<>();
    private volatile boolean storesFollow;

    /** Their books, still closed. */
    PoolCoins(
            PoolSettings settings,
            Network chain,
            PoolBooks pool,
            WorkerTable workers,
            EventBus events,
            ErrorHandler errors) {
        this.settings = settings;
        this.events = events;
        this.clock = settings.clock;
        if (settings.store != null) {
            pool.keepFor(this::retainFrom);
        }
        this.finders = new BlockFinders(pool.pipeline(), workers, clock);
        MinedCoin own = new MinedCoin(
                chain,
                "",
                Objects.requireNonNull(settings.node).chain(),
                settings.maturity(chain),
                settings.config.payout(),
                settings.authenticator == null,
                settings.wallet,
                settings.payments);
        LedgerStore snapshots = pool.store();
        LongSupplier durable = settings.journal::durableSequence;
        BooksOfThen history = new BooksOfThen(settings.journal, snapshots, durable);
        add(new CoinBooks(own, pool.accounting(), pool.pipeline(), history, finders, this::tell, clock, errors));
        for (MergedCoin coin : settings.merged) {
            MergedBooks books = new MergedBooks(settings.journal, coin.chain().name(), coin.ticker());
            pool.pipeline().merged().add(books);
            CoinBooks.News news = (millis, block, status) -> tell(coin, millis, block, status);
            MergedGate gate = new MergedGate(pool.pipeline(), books);
            LedgerStore its = snapshots == null ? null : new CoinSnapshots(snapshots, books.chain());
            BooksOfThen then = new BooksOfThen(books.journal(), its, durable);
            add(new CoinBooks(coin.mined(settings), books.books(), gate, then, finders, news, clock, errors));
        }
    }

    private void add(CoinBooks books) {
        all.add(new PoolCoin(books, clock));
    }

    private void tell(long epochMillis, TrackedBlock block, Status status) {
        events.publish(
                status == Status.FOUND
                        ? new PoolEvent.BlockFound(
                                epochMillis,
                                block.height(),
                                block.hash(),
                                finders.of(block).map(Worker::name).orElse(""),
                                block.coinbaseValue())
                        : new PoolEvent.BlockStatusChanged(
                                epochMillis, block.height(), block.hash(), PoolEvent.Status.valueOf(status.name())));
    }

    private void tell(MergedCoin coin, long epochMillis, TrackedBlock block, Status status) {
        events.publish(new PoolEvent.MergedBlock(
                epochMillis, coin.chain().name(), block.height(), block.hash(), status.name(), block.coinbaseValue()));
    }

    List<PoolCoin> all() {
        return all;
    }

    List<CoinBooks> books() {
        return all.stream().map(PoolCoin::books).toList();
    }

    PoolCoin own() {
        return all.get(0);
    }

    /** Those that are mined along. */
    List<PoolCoin> merged() {
        return all.subList(1, all.size());
    }

    /** By ticker or chain. */
    Optional<PoolCoin> find(String name) {
        return all.stream().filter(coin -> coin.isCalled(name)).findFirst();
    }

    /** Names how each is, and keeps its store up. */
    void start(PoolHealthCheck health) {
        books().forEach(coin -> coin.reportTo(health::add));
        QueryStore store = settings.store;
        if (store != null) {
            own().fill(store, health);
            merged().forEach(coin -> store.ofCoin(coin.chain().name()).ifPresent(its -> coin.fill(its, health)));
            storesFollow = true;
        }
    }

    /** The first journal record that any store needs; any record may be, before they follow. */
    private long retainFrom() {
        return storesFollow ? all.stream().mapToLong(PoolCoin::retainFrom).min().orElse(1) : 1;
    }

    void stopPaying() {
        books().forEach(CoinBooks::stopPaying);
    }

    void stopFilling() {
        all.forEach(PoolCoin::stopFilling);
    }

    @Override
    public void close() {
        books().forEach(CoinBooks::close);
    }
}
