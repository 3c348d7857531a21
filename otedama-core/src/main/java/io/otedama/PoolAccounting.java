package io.otedama;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.MergedBooks;
import io.otedama.block.BlockListener.TrackedBlock;
import io.otedama.chain.Network;
import io.otedama.coin.BlockFinders;
import io.otedama.coin.CoinAccounting;
import io.otedama.coin.CoinContext;
import io.otedama.coin.LedgerWarnings;
import io.otedama.coin.MinedCoin;
import io.otedama.coin.PastLedger;
import io.otedama.coin.PaymentEvents;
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
 * Creates, opens and closes a pool's accounting components: the share pipeline with its duplicate filter, the ledger of
 * each coin, and the ledger snapshots.
 */
@SuppressWarnings("removal")
final class PoolAccounting implements AutoCloseable {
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

    /** The primary coin, then the merge-mined coins in configuration order. */
    private final List<PoolCoin> coins;

    private List<MergedBooks> merged = List.of();
    private List<MergedBooks> removed = List.of();
    private volatile boolean storesFollow;
    private final List<ComponentHealth> absentCoins = new ArrayList<>();

    PoolAccounting(PoolParts parts, Network chain, ProofOfWork pow) {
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
        if (!settings.upstreams.usesOwnNodes()) {
            ring.refusals().ignoreReserve();
        }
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
            CoinAccounting.News news = (millis, block, status) -> parts.events.publish(new PoolEvent.MergedBlock(
                    millis, name, block.height(), block.hash(), status.name(), block.coinbaseValue()));
            MergedGate gate = new MergedGate(ring, books);
            all.add(coin(OfflineCoin.of(coin.chain()), coin.mined(settings), books.books(), gate, news));
        }
        return List.copyOf(all);
    }

    private PoolCoin coin(
            OfflineCoin place, MinedCoin coin, Accounting books, BooksGate gate, CoinAccounting.News news) {
        LedgerStore itsSnapshots = store == null ? null : place.snapshots(store);
        PastLedger history = new PastLedger(gate.journal(), itsSnapshots, settings.journal::durableSequence);
        BooksGate observed = new PaymentEvents(gate, coin.chain().name(), settings.clock, parts.events::publish);
        CoinContext context = new CoinContext(coin, observed, history, finders, settings.clock);
        return new PoolCoin(place, new CoinAccounting(context, books, news, parts.errors), settings.clock);
    }

    private void tellOwn(long epochMillis, TrackedBlock block, Status status) {
        if (status == Status.FOUND) {
            String finder = finders.of(block).map(Worker::displayName).orElse("");
            parts.events.publish(
                    new PoolEvent.BlockFound(epochMillis, block.height(), block.hash(), finder, block.coinbaseValue()));
        } else {
            parts.events.publish(new PoolEvent.BlockStatusChanged(
                    epochMillis, block.height(), block.hash(), PoolEvent.Status.valueOf(status.name())));
        }
    }

    /**
     * An in-memory journal keeps only the payout window. A persistent one stays complete, so that every balance can be
     * recomputed, unless verified snapshots allow pruning.
     */
    private LongConsumer retention() {
        return settings.journal instanceof InMemoryJournal memory && settings.ledgerStore == null
                ? memory::retain
                : sequence -> {};
    }

    /** Creates the snapshot service. With a query store, the journal is pruned only if its own policy asks for it. */
    private SnapshotKeeper keeper(LedgerStore from) {
        LongConsumer unneeded = new MergedRetention(settings.journal, () -> !merged.isEmpty());
        LongConsumer retain = settings.store == null || settings.journal.dropsOldRecords()
                ? sequence -> unneeded.accept(Math.min(sequence, neededByStores()))
                : sequence -> {};
        return new SnapshotKeeper(
                from, settings.snapshots, settings.journal, retain, ring, settings.clock, parts.errors);
    }

    /** Returns the oldest journal record that any query store needs; the very first until the stores are following. */
    private long neededByStores() {
        if (settings.store == null) {
            return Long.MAX_VALUE;
        }
        return storesFollow
                ? coins.stream().mapToLong(PoolCoin::retainFrom).min().orElse(1)
                : 1;
    }

    /**
     * Restores the ledgers from the newest snapshot and the journal, starts the pipeline, and journals this start and
     * its payout scheme.
     *
     * @return the boot number of this start
     * @throws io.otedama.error.JournalException if the snapshot or journal belongs to another pool or chain, or records
     *     are missing; nothing was written
     * @throws io.otedama.error.ConfigurationException if the payout scheme cannot replace the current one; nothing was
     *     written
     */
    long open() {
        BooksStart start = new BooksStart(settings.journal, store);
        long from = start.restore(accounting, settings.config.name(), chain);
        long startedFrom = accounting.lastSequence();
        if (snapshots != null) {
            settings.journal.retain(settings.journal.firstSequence()); // until the next verified snapshot
        }
        new JournalReplay(accounting, filter, parts.workers, ring.hashrate())
                .run(ProgressJournal.logged(settings.journal, "the ledger"), from);
        BooksStart.checkOrigin(accounting, settings.config.name(), chain);
        long now = settings.clock.epochMillis();
        List<RecordView> forgotten = openMerged(start, now);
        forEachCoin(CoinAccounting::read);
        // later than every number before it, also when nothing was kept of the time before
        long boot = Math.max(accounting.bootNumber() + 1, now);
        ring.start(); // from here on the books are the ring's
        ring.write(bootRecord(boot, now));
        forgotten.forEach(ring::write);
        forEachCoin(CoinAccounting::open);
        ring.ask(PoolAccounting::owners).forEach((name, account) -> parts.workers.belong(name, Owner.of(account)));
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

    /** Maps worker names to the accounts credited, since a name may contain another spelling of an address. */
    private static Map<String, String> owners(Accounting books) {
        Map<String, String> owners = new HashMap<>();
        books.workers().names().forEach((id, name) -> {
            int owner = books.ledger().owner(books.workers().account(id));
            owners.put(name, books.accounts().name(owner));
        });
        return owners;
    }

    /**
     * Opens the merge-mined ledgers, and returns records that re-register workers that were pruned from the journal.
     */
    private List<RecordView> openMerged(BooksStart start, long now) {
        CoinsStart known = new CoinsStart(settings.journal, ring.merged());
        merged = known.run(start.begin(), snapshots != null);
        removed = merged.stream().filter(coin -> !ring.merged().contains(coin)).toList();
        removed.stream()
                .flatMap(coin -> Stream.ofNullable(LedgerWarnings.absentCoin(coin)))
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

    /**
     * Registers health checks for every coin, including former coins with unpaid balances, and starts the query stores.
     */
    void start(PoolHealthCheck health) {
        forEachCoin(coin -> coin.reportTo(health::add));
        QueryStore copy = settings.store;
        if (copy != null) {
            coins.forEach(coin -> coin.fill(copy, health));
            storesFollow = true;
        }
        absentCoins.forEach(coin -> health.add(() -> coin));
    }

    /** Writes the final snapshot or checkpoint of a clean shutdown. The pipeline must be drained. */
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

    /** Returns the health of the snapshot service, or null if snapshots are disabled. */
    @Nullable
    ComponentHealth health() {
        return snapshots == null ? null : snapshots.health();
    }

    List<PoolCoin> coins() {
        return coins;
    }

    CoinAccounting own() {
        return coins.get(0).books();
    }

    List<PoolCoin> mergedCoins() {
        return coins.subList(1, coins.size());
    }

    /** Returns the ledgers of the coins that were merge-mined once and are no longer in the settings. */
    List<MergedBooks> removedCoins() {
        return removed;
    }

    void forEachCoin(Consumer<CoinAccounting> action) {
        coins.forEach(coin -> action.accept(coin.books()));
    }

    SharePipeline pipeline() {
        return ring;
    }
}
