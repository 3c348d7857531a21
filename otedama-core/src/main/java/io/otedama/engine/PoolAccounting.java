package io.otedama.engine;

import io.otedama.MergedCoin;
import io.otedama.accounting.Accounting;
import io.otedama.accounting.Customers;
import io.otedama.accounting.MergedBooks;
import io.otedama.accounting.SafetyHold;
import io.otedama.block.BlockListener.TrackedBlock;
import io.otedama.chain.Network;
import io.otedama.coin.BackupGap;
import io.otedama.coin.BackupSession;
import io.otedama.coin.BlockFinders;
import io.otedama.coin.CoinAccounting;
import io.otedama.coin.CoinContext;
import io.otedama.coin.LedgerWarnings;
import io.otedama.coin.MinedCoin;
import io.otedama.coin.PastLedger;
import io.otedama.coin.PaymentEvents;
import io.otedama.error.ErrorHandler;
import io.otedama.event.PoolEvent;
import io.otedama.funds.FundsAudit;
import io.otedama.internal.DelayTime;
import io.otedama.internal.FutureResults;
import io.otedama.internal.LittleEndian;
import io.otedama.internal.SafeClose;
import io.otedama.memory.Lease;
import io.otedama.memory.Table;
import io.otedama.operator.AccountScope;
import io.otedama.operator.OwnerLimits;
import io.otedama.pipeline.BooksGate;
import io.otedama.pipeline.JournalReplay;
import io.otedama.pipeline.MergedGate;
import io.otedama.pipeline.PipelineConfig;
import io.otedama.pipeline.SharePipeline;
import io.otedama.pow.ProofOfWork;
import io.otedama.region.JournalRole;
import io.otedama.region.MainConfig;
import io.otedama.session.Worker;
import io.otedama.session.WorkerTable;
import io.otedama.share.DuplicateFilter;
import io.otedama.snapshot.BooksMarker;
import io.otedama.snapshot.BooksStart;
import io.otedama.snapshot.CoinSnapshots;
import io.otedama.snapshot.CoinsStart;
import io.otedama.snapshot.MergedRetention;
import io.otedama.snapshot.ProgressJournal;
import io.otedama.snapshot.SnapshotKeeper;
import io.otedama.spi.BlockRecord.Status;
import io.otedama.spi.BootRecord;
import io.otedama.spi.CoinNode;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.InMemoryJournal;
import io.otedama.spi.LedgerStore;
import io.otedama.spi.MetricsSink;
import io.otedama.spi.QueryStore;
import io.otedama.spi.RecordView;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Creates, opens and closes a pool's accounting components: the share pipeline with its duplicate filter, the ledger of
 * each coin, and the ledger snapshots.
 */
final class PoolAccounting {
    private static final int BOOT_BYTES = 256;

    private final PoolSetup settings;
    private final Network chain;
    private final WorkerTable workers;
    private final LedgerEvents events;
    private final LedgerChanges changes;
    private final ErrorHandler errors;
    private final Accounting accounting;
    private final DuplicateFilter filter;
    private final Lease filterMemory;
    private final SharePipeline pipeline;
    private final @Nullable LedgerStore ledgerStore;
    private final @Nullable SnapshotKeeper snapshots;
    private final BlockFinders finders;

    /** The primary coin, then the merge-mined coins in configuration order. */
    private final List<RunningCoin> coins;

    private List<MergedBooks> merged = List.of();
    private List<MergedBooks> removed = List.of();
    private long previousRunMillis;
    private volatile boolean projectionsStarted;
    private volatile @Nullable Supplier<DelayTime> delayTime;
    private final List<ComponentHealth> removedCoinWarnings = new ArrayList<>();

    PoolAccounting(
            PoolSetup settings,
            Network chain,
            ProofOfWork pow,
            WorkerTable workers,
            MetricsSink metrics,
            LedgerEvents events,
            LedgerChanges changes,
            ErrorHandler errors) {
        this.settings = settings;
        this.chain = chain;
        this.workers = workers;
        this.events = events;
        this.changes = changes;
        this.errors = errors;
        this.accounting = new Accounting(settings.journal);
        workers.useAccounts(settings.mainPool == null ? accounting.customers() : settings.mainPool.accounts());
        PipelineConfig sizes = settings.config.pipeline();
        this.filter = new DuplicateFilter(sizes.duplicateCapacity(), sizes.maxSharesPerBlock());
        filter.reserve(Runtime.getRuntime().maxMemory() / 2);
        this.filterMemory = settings.memory().lease(Table.SHARES);
        filter.limitGrowth(settings.memory().limitBytes(Table.SHARES), filterMemory::force);
        this.pipeline = new SharePipeline(
                sizes, pow, settings.journal, accounting, filter, settings.clock, metrics, errors, retention());
        if (!settings.upstreams.usesOwnNodes() || settings.mainPool != null) {
            pipeline.refusals().ignoreReserve();
        }
        this.ledgerStore = settings.sharedLedgerStore;
        this.snapshots = ledgerStore == null ? null : snapshotKeeper(ledgerStore);
        this.finders = new BlockFinders(pipeline, workers, settings.clock);
        this.coins = createCoins();
        FundsAudit audit = coins.get(0).accounting().fundsAudit();
        if (audit != null && !settings.upstreams.usesOwnNodes()) {
            audit.expectNoBlocks();
        }
    }

    private List<RunningCoin> createCoins() {
        List<RunningCoin> all = new ArrayList<>();
        all.add(createCoin(settings.primaryCoin(chain), accounting, pipeline, ledgerStore, this::publishBlockEvent));
        for (MergedCoin coin : settings.merged) {
            String name = coin.chain().name();
            MergedBooks ledger = new MergedBooks(settings.journal, name, coin.ticker());
            pipeline.merged().add(ledger);
            CoinAccounting.BlockObserver listener = (millis, block, status) -> events.publish(new PoolEvent.MergedBlock(
                    millis, name, block.height(), block.hash(), status.name(), block.coinbaseValue()));
            LedgerStore coinSnapshots = ledgerStore == null ? null : new CoinSnapshots(ledgerStore, name);
            all.add(createCoin(
                    settings.mergedCoin(coin),
                    ledger.books(),
                    new MergedGate(pipeline, ledger),
                    coinSnapshots,
                    listener));
        }
        return List.copyOf(all);
    }

    private RunningCoin createCoin(
            MinedCoin coin,
            Accounting ledger,
            BooksGate gate,
            @Nullable LedgerStore coinSnapshots,
            CoinAccounting.BlockObserver listener) {
        PastLedger history = new PastLedger(gate.journal(), coinSnapshots, settings.journal::durableSequence);
        BooksGate observed =
                new PaymentEvents(changes.track(gate), coin.chain().name(), settings.clock, events::publish);
        CoinContext context =
                new CoinContext(coin, observed, history, finders, settings.clock, settings.mainPool != null);
        return new RunningCoin(
                new CoinAccounting(context, ledger, listener, errors),
                ledger.restores(),
                settings.clock,
                this::accountScope,
                settings.activity,
                changes);
    }

    /** Has address delays start and end by this time, instead of by the pool's clock alone. */
    void timeDelaysBy(Supplier<DelayTime> time) {
        delayTime = time;
        forEachCoin(coin -> coin.holds().confirmDelaysBy(() -> time.get().earliestMillis()));
    }

    private AccountScope accountScope() {
        Set<String> primaryAddresses = new HashSet<>(settings.upstreams.earningsAccounts());
        Stream.ofNullable(settings.config.payoutAddress()).forEach(primaryAddresses::add);
        List<AccountScope.Coin> scopes = new ArrayList<>(List.of(scopeOf(primary(), primaryAddresses)));
        for (int i = 0; i < settings.merged.size(); i++) {
            scopes.add(scopeOf(
                    mergedCoins().get(i).accounting(),
                    Set.of(settings.merged.get(i).address())));
        }
        return new AccountScope(
                scopes,
                settings.config.accounts().addressDelay(),
                events::publish,
                !settings.config.accounts().logins().acceptsNames(),
                ownerLimits(),
                delayTime,
                regionalServers());
    }

    private OwnerLimits ownerLimits() {
        Map<String, Long> thresholds = new HashMap<>();
        Stream.concat(Stream.of(primary()), mergedCoins().stream().map(RunningCoin::accounting))
                .map(CoinAccounting::coin)
                .filter(coin -> coin.wallet() != null)
                .forEach(coin -> thresholds.put(
                        coin.chain().rules().ticker().toUpperCase(Locale.ROOT),
                        coin.payments().threshold()));
        return new OwnerLimits(settings.config.accounts(), thresholds);
    }

    private static AccountScope.Coin scopeOf(CoinAccounting coin, Set<String> poolAddresses) {
        return new AccountScope.Coin(
                coin.coin().chain(), coin.gate(), coin.coin().wallet() != null, poolAddresses);
    }

    /** Returns the registered accounts, which any thread may read. */
    Customers customers() {
        return accounting.customers();
    }

    private void publishBlockEvent(long epochMillis, TrackedBlock block, Status status) {
        if (status == Status.FOUND) {
            Optional<Worker> finder = finders.of(block);
            events.publish(new PoolEvent.BlockFound(
                    epochMillis,
                    block.height(),
                    block.hash(),
                    finder.map(Worker::displayName).orElse(""),
                    block.coinbaseValue(),
                    finder.map(Worker::account).orElse("")));
        } else {
            events.publish(new PoolEvent.BlockStatusChanged(
                    epochMillis, block.height(), block.hash(), PoolEvent.Status.valueOf(status.name())));
        }
    }

    /**
     * An in-memory journal keeps only the payout window. A persistent one stays complete, so that every balance can be
     * recomputed, unless verified snapshots allow pruning.
     */
    private LongConsumer retention() {
        return settings.journal instanceof InMemoryJournal memory && settings.ledgerStore == null
                ? sequence -> memory.retain(Math.min(sequence, neededByMainPool()))
                : sequence -> {};
    }

    /** Creates the snapshot service. With a query store, the journal is pruned only if its own policy asks for it. */
    private SnapshotKeeper snapshotKeeper(LedgerStore from) {
        LongConsumer unneeded = new MergedRetention(settings.journal, () -> !merged.isEmpty());
        LongConsumer retain = settings.store == null || settings.journal.dropsOldRecords()
                ? sequence -> unneeded.accept(Math.min(sequence, Math.min(neededByStores(), neededByMainPool())))
                : sequence -> {};
        return new SnapshotKeeper(from, settings.snapshots, settings.journal, retain, pipeline, settings.clock, errors);
    }

    private long neededByMainPool() {
        return settings.mainPool == null ? Long.MAX_VALUE : settings.mainPool.retainFrom();
    }

    /** Returns the oldest journal record that any query store needs; the very first until the stores are following. */
    private long neededByStores() {
        if (settings.store == null) {
            return Long.MAX_VALUE;
        }
        return projectionsStarted
                ? coins.stream().mapToLong(RunningCoin::retainFrom).min().orElse(1)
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
        BooksStart start = new BooksStart(settings.journal, ledgerStore);
        long from = start.restore(accounting, settings.config.name(), chain);
        start.checkDigest();
        long startedFrom = accounting.lastSequence();
        if (snapshots != null || settings.mainPool != null) {
            settings.journal.retain(settings.journal.firstSequence()); // until the next verified snapshot
        }
        JournalReplay replay = new JournalReplay(accounting, filter, workers, pipeline.hashrate());
        replay.run(ProgressJournal.logged(settings.journal, "the ledger"), from);
        previousRunMillis = accounting.supportsHosting()
                ? 0
                : replay.endOfLastRun(settings.config.accounts().workerSilence());
        BooksStart.checkOrigin(accounting, settings.config.name(), chain);
        JournalRole.require(accounting, settings.mainPool == null ? "" : settings.mainPool.name());
        long now = settings.clock.epochMillis();
        List<RecordView> introductions = openMerged(start, now);
        markFinders(accounting);
        merged.forEach(coin -> markFinders(coin.books()));
        forEachCoin(coin -> coin.read(settings.journal.bootFormat()));
        // at least the current time, so that boot numbers increase even if the journal was lost
        long boot = Math.max(accounting.bootNumber() + 1, now);
        BackupSession backup = BackupSession.start(
                settings.journal.backup(), accounting, bootRecord(boot, now).tracksFunds(), errors);
        long lastOfPreviousRun = accounting.lastSequence();
        pipeline.start(); // from here on, only the pipeline's threads may access the ledgers
        changes.onDurable(pipeline.write(bootRecord(boot, now)));
        backup.recordTarget(pipeline, settings.clock);
        writeAll(introductions);
        forEachCoin(CoinAccounting::open);
        if (settings.mainPool == null) { // A regional server has no balances that a restore could lose.
            checkBackupGap();
            coins.forEach(coin -> coin.restoreWatch().start(settings.journal, now));
            forEachCoin(coin -> coin.startSchemeUpdates(this::hasRegionalWork));
        }
        if (!settings.config.accounts().selfService()) {
            coins.get(0).operatorLedger().cancelOwnerRequests(lastOfPreviousRun);
        }
        var unused = pipeline.ask(ledger -> {
            replay.updateOwners();
            return true;
        });
        if (snapshots != null) {
            if (settings.mainPool == null) {
                snapshots.onMismatch(() -> forEachCoin(coin -> coin.holds().place(SafetyHold.LEDGER_DIVERGED)));
            }
            snapshots.start(startedFrom);
        }
        return boot;
    }

    private void checkBackupGap() {
        List<BooksGate> gates = new ArrayList<>();
        forEachCoin(coin -> gates.add(coin.gate()));
        BackupGap gap = new BackupGap(gates, settings.clock);
        forEachCoin(coin -> coin.noteCutRuns(gap));
        List<CoinAccounting> restored = coins.stream()
                .map(RunningCoin::accounting)
                .filter(CoinAccounting::hasUncheckedRuns)
                .toList();
        forEachCoin(coin -> coin.holds() // Evidence from any coin makes all ledgers old copies.
                .waitWhile(
                        () -> restored.stream().anyMatch(CoinAccounting::hasUncheckedRuns),
                        "payouts wait until the restored backup has been checked for later blocks and payments"));
        gap.openIfStale();
    }

    /** Returns whether every regional server is booked up to a time, including those that a restored ledger does not know. */
    private boolean hasRegionalWork(long untilMillis) {
        List<String> configured = regionalServers();
        return pipeline.ask(ledger -> Stream.concat(configured.stream(), ledger.regions().unreviewedServers().stream())
                .allMatch(server -> ledger.regions().server(server).untilMillis() >= untilMillis));
    }

    private List<String> regionalServers() {
        return settings.regions == null
                ? List.of()
                : settings.regions.servers().stream()
                        .map(MainConfig.Server::name)
                        .toList();
    }

    /** Lets the journal flush the records together, because there may be one for each account. */
    private void writeAll(List<RecordView> records) {
        records.stream()
                .map(pipeline::publish)
                .toList()
                .forEach(written ->
                        FutureResults.await(written, "could not write a merged coin's accounts to the journal"));
    }

    /** Returns the end of the last run that was long enough to report a silent worker; 0 if there is none, or it marked them. */
    long previousRunMillis() {
        return previousRunMillis;
    }

    private BootRecord bootRecord(long boot, long now) {
        return new BootRecord()
                .encode(LittleEndian.bytes(BOOT_BYTES), now, boot, chain.id(), settings.config.name())
                .withRules(settings.journal.bootFormat());
    }

    private void markFinders(Accounting ledger) {
        ledger.blocks()
                .list()
                .forEach(block -> workers.markAsFinder(accounting.workers().name(block.workerId())));
    }

    /**
     * Opens the merge-mined ledgers, and returns records that re-register accounts and workers that were pruned from the journal.
     */
    private List<RecordView> openMerged(BooksStart start, long now) {
        CoinsStart coinsStart = new CoinsStart(settings.journal, pipeline.merged());
        merged = coinsStart.run(start.begin(), snapshots != null);
        removed = merged.stream()
                .filter(coin -> !pipeline.merged().contains(coin))
                .toList();
        removed.stream()
                .flatMap(coin -> Stream.ofNullable(LedgerWarnings.removedCoin(coin)))
                .forEach(removedCoinWarnings::add);
        pipeline.merged().clear();
        pipeline.merged().addAll(merged);
        if (snapshots != null) {
            snapshots.keep(merged, coinsStart.unknown());
        }
        return merged.stream()
                .flatMap(coin -> coin.introductions(accounting, now).stream())
                .toList();
    }

    /**
     * Registers health checks for every coin, including former coins with unpaid balances, and starts the query stores.
     */
    void start(PoolHealthCheck health) {
        if (settings.mainPool == null) { // The main pool reports on a regional server's blocks and balances.
            CoinNode node = Objects.requireNonNull(settings.node);
            primary().reportTo(health::add, () -> node.health().status() == ComponentHealth.Status.DOWN);
            mergedCoins().stream()
                    .map(RunningCoin::accounting)
                    .forEach(coin -> coin.reportTo(health::add, () -> coin.nextBlock() == null));
            coins.forEach(coin -> health.add(coin.restoreWatch()::health));
        }
        QueryStore queryStore = settings.store;
        if (queryStore != null) {
            // Such a store could not be rebuilt if it were ahead of a restored journal.
            LongSupplier limit = settings.journal.dropsOldRecords() && queryStore.outlivesDataDirectory()
                    ? settings.journal.backup()::backedUpSequence
                    : () -> Long.MAX_VALUE;
            coins.get(0).startProjection(queryStore, limit, pipeline, health);
            for (RunningCoin coin : mergedCoins()) {
                queryStore
                        .ofCoin(coin.accounting().coin().chain().name())
                        .ifPresent(coinStore -> coin.startProjection(coinStore, limit, pipeline, health));
            }
            projectionsStarted = true;
        }
        removedCoinWarnings.forEach(coin -> health.add(() -> coin));
    }

    /** Writes the final snapshot or checkpoint of a clean shutdown. The pipeline must be drained. */
    void finish() {
        if (snapshots == null || !snapshots.finish()) {
            BooksMarker.close(pipeline, settings.clock.epochMillis());
        }
    }

    void stopProjections() {
        coins.forEach(RunningCoin::stopProjection);
    }

    /** Returns the duplicate filter's memory to the budget, which can outlive the pool. */
    void releaseFilter() {
        filterMemory.release();
    }

    void stopSnapshots() {
        SafeClose.close(snapshots);
    }

    /** Returns the health of the snapshot service, or null if snapshots are disabled. */
    @Nullable
    ComponentHealth health() {
        return snapshots == null ? null : snapshots.health();
    }

    List<RunningCoin> coins() {
        return coins;
    }

    CoinAccounting primary() {
        return coins.get(0).accounting();
    }

    List<RunningCoin> mergedCoins() {
        return coins.subList(1, coins.size());
    }

    /** Returns the ledgers of the coins that were merge-mined once and are no longer in the settings. */
    List<MergedBooks> removedCoins() {
        return removed;
    }

    void forEachCoin(Consumer<CoinAccounting> action) {
        coins.forEach(coin -> action.accept(coin.accounting()));
    }

    SharePipeline pipeline() {
        return pipeline;
    }
}
