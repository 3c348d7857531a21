package io.otedama;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.MergedBooks;
import io.otedama.block.BlockListener.TrackedBlock;
import io.otedama.chain.Network;
import io.otedama.coin.BlockFinders;
import io.otedama.coin.BookWarnings;
import io.otedama.coin.CoinBooks;
import io.otedama.coin.CoinContext;
import io.otedama.coin.MinedCoin;
import io.otedama.coin.PastBooks;
import io.otedama.event.PoolEvent;
import io.otedama.host.HostLedgerStore;
import io.otedama.internal.LittleEndian;
import io.otedama.internal.SafeClose;
import io.otedama.pipeline.BooksGate;
import io.otedama.pipeline.JournalReplay;
import io.otedama.pipeline.MergedGate;
import io.otedama.pipeline.PipelineConfig;
import io.otedama.pipeline.SharePipeline;
import io.otedama.pow.ProofOfWork;
import io.otedama.session.Worker;
import io.otedama.share.DuplicateFilter;
import io.otedama.snapshot.BooksMarker;
import io.otedama.snapshot.BooksStart;
import io.otedama.snapshot.CoinsStart;
import io.otedama.snapshot.MergedRetention;
import io.otedama.snapshot.ProgressJournal;
import io.otedama.snapshot.SnapshotKeeper;
import io.otedama.spi.BlockRecord.Status;
import io.otedama.spi.BootRecord;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.InMemoryJournal;
import io.otedama.spi.LedgerStore;
import io.otedama.spi.Owner;
import io.otedama.spi.QueryStore;
import io.otedama.spi.RecordView;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Makes, opens and closes the books of a pool: the ring with its duplicate filter, the {@link CoinBooks} of every coin that it earns, and
 * their snapshots.
 */
@SuppressWarnings("removal")
final class PoolBooks implements AutoCloseable {
    private static final int BOOT_BYTES = 256;

    private final PoolParts parts;
    private final PoolSetup settings;
    private final Network chain;
    private final Accounting accounting;
    private final DuplicateFilter filter;
    private final SharePipeline ring;
    private final @Nullable LedgerStore store;
    private final @Nullable SnapshotKeeper snapshots;
    private final BlockFinders finders;

    /** The pool's own first, then those that are mined along, in the order of the settings. */
    private final List<PoolCoin> coins;

    private List<MergedBooks> merged = List.of();
    private volatile boolean storesFollow;
    private final List<ComponentHealth> absentCoins = new ArrayList<>();

    PoolBooks(PoolParts parts, Network chain, ProofOfWork pow) {
        this.parts = parts;
        this.settings = parts.settings;
        this.chain = chain;
        this.accounting = new Accounting(settings.journal);
        PipelineConfig sizes = settings.config.pipeline();
        this.filter = new DuplicateFilter(sizes.duplicateCapacity(), sizes.maxSharesPerBlock());
        filter.reserve(Runtime.getRuntime().maxMemory() / 2);
        this.ring = new SharePipeline(
                sizes,
                pow,
                settings.journal,
                accounting,
                filter,
                settings.clock,
                parts.meters.sink(),
                parts.errors,
                retention());
        this.store = settings.ledgerStore == null ? null : new HostLedgerStore(settings.ledgerStore);
        this.snapshots = store == null ? null : keeper(store);
        this.finders = new BlockFinders(ring, parts.workers, settings.clock);
        this.coins = makeCoins();
    }

    private List<PoolCoin> makeCoins() {
        List<PoolCoin> all = new ArrayList<>();
        all.add(coin(OfflineCoin.OWN, settings.ownCoin(chain), accounting, ring, this::tellOwn));
        for (MergedCoin coin : settings.merged) {
            String name = coin.chain().name();
            MergedBooks books = new MergedBooks(settings.journal, name, coin.ticker());
            ring.merged().add(books);
            CoinBooks.News news = (millis, block, status) -> parts.events.publish(new PoolEvent.MergedBlock(
                    millis, name, block.height(), block.hash(), status.name(), block.coinbaseValue()));
            MergedGate gate = new MergedGate(ring, books);
            all.add(coin(OfflineCoin.of(coin.chain()), coin.mined(settings), books.books(), gate, news));
        }
        return List.copyOf(all);
    }

    private PoolCoin coin(OfflineCoin place, MinedCoin coin, Accounting books, BooksGate gate, CoinBooks.News news) {
        LedgerStore itsSnapshots = store == null ? null : place.snapshots(store);
        PastBooks history = new PastBooks(gate.journal(), itsSnapshots, settings.journal::durableSequence);
        CoinContext context = new CoinContext(coin, gate, history, finders, settings.clock);
        return new PoolCoin(place, new CoinBooks(context, books, news, parts.errors), settings.clock);
    }

    private void tellOwn(long epochMillis, TrackedBlock block, Status status) {
        if (status == Status.FOUND) {
            String finder = finders.of(block).map(Worker::name).orElse("");
            parts.events.publish(
                    new PoolEvent.BlockFound(epochMillis, block.height(), block.hash(), finder, block.coinbaseValue()));
        } else {
            parts.events.publish(new PoolEvent.BlockStatusChanged(
                    epochMillis, block.height(), block.hash(), PoolEvent.Status.valueOf(status.name())));
        }
    }

    /**
     * In memory only windows are needed; what outlives the pool is kept whole, so that every balance can be recomputed, unless
     * verified snapshots say what may go.
     */
    private LongConsumer retention() {
        return settings.journal instanceof InMemoryJournal memory && settings.ledgerStore == null
                ? memory::retain
                : sequence -> {};
    }

    /** With a copy for queries the journal stays whole, unless it was told to drop what nobody needs. */
    private SnapshotKeeper keeper(LedgerStore from) {
        LongConsumer unneeded = new MergedRetention(settings.journal, () -> !merged.isEmpty());
        LongConsumer retain = settings.store == null || settings.journal.dropsOldRecords()
                ? sequence -> unneeded.accept(Math.min(sequence, neededByStores()))
                : sequence -> {};
        return new SnapshotKeeper(
                from, settings.snapshots, settings.journal, retain, ring, settings.clock, parts.errors);
    }

    /** The first journal record that any copy for queries needs; any record may be, before they follow. */
    private long neededByStores() {
        if (settings.store == null) {
            return Long.MAX_VALUE;
        }
        return storesFollow
                ? coins.stream().mapToLong(PoolCoin::retainFrom).min().orElse(1)
                : 1;
    }

    /**
     * Reads the newest snapshot and the journal, starts the ring, and records this start and its terms.
     *
     * @return number of this start
     * @throws io.otedama.error.JournalException when snapshot or journal are of another pool or chain, or records are missing;
     *     nothing was written
     * @throws io.otedama.error.ConfigurationException when terms cannot follow those in force; nothing was written
     */
    long open() {
        BooksStart start = new BooksStart(settings.journal, store);
        long from = start.restore(accounting, settings.config.name(), chain);
        long startedFrom = accounting.lastSequence();
        if (snapshots != null) {
            settings.journal.retain(settings.journal.firstSequence()); // until the next verified snapshot
        }
        new JournalReplay(accounting, filter, parts.workers, ring.hashrate())
                .run(ProgressJournal.logged(settings.journal, "the books"), from);
        BooksStart.checkOrigin(accounting, settings.config.name(), chain);
        long now = settings.clock.epochMillis();
        List<RecordView> forgotten = openMerged(start, now);
        forEachCoin(CoinBooks::read);
        // later than every number before it, also when nothing was kept of the time before
        long boot = Math.max(accounting.bootNumber() + 1, now);
        ring.start(); // from here on the books are the ring's
        ring.write(bootRecord(boot, now));
        forgotten.forEach(ring::write);
        forEachCoin(CoinBooks::open);
        ring.ask(PoolBooks::owners).forEach((name, account) -> parts.workers.belong(name, Owner.of(account)));
        if (snapshots != null) {
            snapshots.start(startedFrom);
        }
        return boot;
    }

    private BootRecord bootRecord(long boot, long now) {
        return new BootRecord()
                .encode(LittleEndian.bytes(BOOT_BYTES), now, boot, chain.id(), settings.config.name())
                .withRules(settings.journal.bootFormat());
    }

    /** Whom the books credit, by the names of workers: a name may have another spelling of an address. */
    private static Map<String, String> owners(Accounting books) {
        Map<String, String> owners = new HashMap<>();
        books.workers().names().forEach((id, name) -> {
            int owner = books.ledger().owner(books.workers().account(id));
            owners.put(name, books.accounts().name(owner));
        });
        return owners;
    }

    /** Returns records that bring back what the journal has forgotten of workers. */
    private List<RecordView> openMerged(BooksStart start, long now) {
        CoinsStart known = new CoinsStart(settings.journal, ring.merged());
        merged = known.run(start.begin(), snapshots != null);
        merged.stream()
                .filter(coin -> !ring.merged().contains(coin))
                .flatMap(coin -> Stream.ofNullable(BookWarnings.absentCoin(coin)))
                .forEach(absentCoins::add);
        ring.merged().clear();
        ring.merged().addAll(merged);
        if (snapshots != null) {
            snapshots.keep(merged, known.unknown());
        }
        return merged.stream()
                .flatMap(coin -> coin.introductions(accounting, now).stream())
                .toList();
    }

    /** Names how each coin is, also those that are still owed and not mined along any more, and keeps their stores up. */
    void start(PoolHealthCheck health) {
        forEachCoin(coin -> coin.reportTo(health::add));
        QueryStore copy = settings.store;
        if (copy != null) {
            coins.forEach(coin -> coin.fill(copy, health));
            storesFollow = true;
        }
        absentCoins.forEach(coin -> health.add(() -> coin));
    }

    /** Ends a clean close with what the books look like; the ring must have run dry. */
    void finish() {
        if (snapshots == null || !snapshots.finish()) {
            BooksMarker.close(ring, settings.clock.epochMillis());
        }
    }

    void stopFilling() {
        coins.forEach(PoolCoin::stopFilling);
    }

    /** Takes no more snapshots. */
    @Override
    public void close() {
        SafeClose.close(snapshots);
    }

    /** How snapshots are; null where none are taken. */
    @Nullable
    ComponentHealth health() {
        return snapshots == null ? null : snapshots.health();
    }

    List<PoolCoin> coins() {
        return coins;
    }

    CoinBooks own() {
        return coins.get(0).books();
    }

    List<PoolCoin> mergedCoins() {
        return coins.subList(1, coins.size());
    }

    void forEachCoin(Consumer<CoinBooks> action) {
        coins.forEach(coin -> action.accept(coin.books()));
    }

    SharePipeline pipeline() {
        return ring;
    }
}
