package io.otedama;

import io.otedama.activity.ActivityLog;
import io.otedama.annotation.Internal;
import io.otedama.engine.PoolLifecycle;
import io.otedama.engine.PoolSetup;
import io.otedama.engine.RunningCoin;
import io.otedama.engine.RunningPool;
import io.otedama.engine.UpstreamFraction;
import io.otedama.error.ConfigProblem;
import io.otedama.error.ConfigurationException;
import io.otedama.error.PoolException;
import io.otedama.event.PoolEvent;
import io.otedama.event.PoolListener;
import io.otedama.history.CurrentQuery;
import io.otedama.memory.MemoryBudget;
import io.otedama.metrics.Fleet;
import io.otedama.payment.PayoutRun;
import io.otedama.security.Guard;
import io.otedama.session.FrontEnd;
import io.otedama.spi.AccountIssue;
import io.otedama.spi.BackupPool;
import io.otedama.spi.BlockRelay;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.LedgerStore;
import io.otedama.spi.PoolControl;
import io.otedama.spi.PoolQuery;
import io.otedama.spi.QueryStore;
import io.otedama.spi.TrialStatus;
import io.otedama.upstream.SourceStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The pool engine, assembled from components that you choose. For a complete pool with storage and a dashboard, use
 * {@code Otedama.builder()} in {@code otedama-pool}.
 *
 * <pre>{@code
 * try (Pool pool = Pool.builder()
 *         .node("http://user:password@127.0.0.1:8332") // needs otedama-node
 *         .payoutAddress("bc1…")
 *         .listen(3333) // needs otedama-stratum
 *         .build()) {
 *     pool.start();
 *     pool.termination().join(); // the pool has only daemon threads
 * }
 * }</pre>
 *
 * <p>{@link #start()} connects to the node, waits for the first block template and opens the front ends. If it fails,
 * nothing is left running. {@link #close()} finishes the shares in flight and stops every thread. A pool can be started
 * only once. Several independent pools can run in one JVM. Thread-safe.
 */
public final class Pool implements AutoCloseable {
    private final PoolLifecycle lifecycle;

    /** Keeps the identity of each coin's handle, which applications may use as a key. */
    private final Map<RunningCoin, PoolCoin> handles = new ConcurrentHashMap<>();

    Pool(PoolLifecycle lifecycle) {
        this.lifecycle = lifecycle;
    }

    /** Returns a new builder of the bare engine. For a complete pool, use {@code Otedama.builder()}. */
    public static PoolBuilder builder() {
        return new PoolBuilder();
    }

    /**
     * Starts the pool and blocks until miners can connect and get work.
     *
     * @throws ConfigurationException if a setting is invalid for the node's chain
     * @throws PoolException if the node supplies no template within the start timeout, or a port cannot be opened
     * @throws IllegalStateException if the pool was started before
     */
    public void start() {
        lifecycle.start();
    }

    /** Returns the budget to which a server of this pool charges its clients. */
    @Internal
    @SuppressWarnings("exports") // for Otedama's own modules, to which that package is exported
    public MemoryBudget memoryBudget() {
        return lifecycle.settings().memory();
    }

    /** Returns the current lifecycle state. */
    public PoolState state() {
        return lifecycle.state();
    }

    /** Completes when the pool has ended, with {@link PoolState#STOPPED} or {@link PoolState#FAILED}. */
    public CompletableFuture<PoolState> termination() {
        return lifecycle.termination();
    }

    /**
     * Returns the pool's current statistics. This visits every worker and block, so do not call it in a tight loop. It
     * omits idle workers whose statistics were evicted for lack of memory, unless they have found a block.
     *
     * @throws IllegalStateException if the pool has not started, or is closed
     */
    public PoolSnapshot snapshot() {
        return snapshot(true);
    }

    private PoolSnapshot snapshot(boolean isSorted) {
        return started()
                .statistics()
                .snapshot(state(), lifecycle.settings().clock.epochMillis(), WorkerSnapshots::combine, isSorted);
    }

    /** Like {@link #snapshot()}, with the workers in no particular order. On a large pool, sorting costs more than the rest. */
    @Internal
    public PoolSnapshot unsortedSnapshot() {
        return snapshot(false);
    }

    /** Visits the workers of a {@link #snapshot()} in no particular order, without waiting for the ledger. */
    @Internal
    public void forEachWorker(Consumer<WorkerSnapshot> visitor) {
        started()
                .statistics()
                .forEachWorker(lifecycle.settings().clock.epochMillis(), WorkerSnapshots::combine, visitor);
    }

    /** Returns the totals of an account's idle workers whose statistics were evicted, from among its newest 4,096 names. */
    @Internal
    public List<WorkerSnapshot> evictedWorkers(String account) {
        return WorkerSnapshots.combine(started()
                .statistics()
                .evictedOf(account, lifecycle.settings().clock.epochMillis()));
    }

    /** Returns the totals of an idle worker; empty unless its statistics were evicted. */
    @Internal
    public Optional<WorkerSnapshot> evictedWorker(String name) {
        return started().statistics().evicted(name, lifecycle.settings().clock.epochMillis());
    }

    /**
     * Runs every health check and returns the result, for an orchestrator or monitor. Works in every lifecycle state.
     */
    public PoolHealth health() {
        return lifecycle.health();
    }

    /**
     * Adds a health check for a component outside the pool. Its result appears in {@link #health()}, on the dashboard,
     * in metrics and in notifications. May be called at any time.
     *
     * @param check must be thread-safe and must not block; returns null while it has nothing to report
     */
    public void addHealth(Supplier<@Nullable ComponentHealth> check) {
        lifecycle.addHealthCheck(check);
    }

    /** Opens a feed on this pool's own journal and snapshots, whose store takes one call at a time. */
    @Internal
    public ShareFeed shareFeed(ShareFeed.Position after) {
        return shareFeed(lifecycle.settings().sharedLedgerStore, after);
    }

    /** Like {@link #shareFeed(ShareFeed.Position)}, with a reader of the snapshots that outlives the pool. */
    @Internal
    public ShareFeed shareFeed(@Nullable LedgerStore snapshots, ShareFeed.Position after) {
        return new ShareFeed(lifecycle.settings().journal, snapshots, after, lifecycle.changes()::awaitDurable);
    }

    /** Replays the ledger, and warns if {@link #start} would discard unpaid work. Call it before that. Changes nothing. */
    @Internal
    public void checkPayoutChange(Consumer<ConfigProblem> warnings) {
        PoolSetup settings = lifecycle.settings();
        OfflineLedger.changeOfTerms(settings.journal, settings.sharedLedgerStore, settings.config.payout(), warnings);
    }

    /** Returns the log of administrative changes. */
    @Internal
    @SuppressWarnings("exports") // for Otedama's own modules, to which that package is exported
    public ActivityLog activityLog() {
        return lifecycle.settings().activity;
    }

    /** Returns the operator's controls, such as bans and draining; empty before the pool has started. */
    public Optional<PoolControl> control() {
        return lifecycle.running().map(RunningPool::control);
    }

    /**
     * Returns the pool's admission control (connection limits and bans), so that other servers such as the HTTP API can
     * share it; empty before the pool has started.
     */
    public Optional<Guard> guard() {
        return lifecycle.running().map(RunningPool::guard);
    }

    /** Registers a listener for all subsequent events. It is called on the pool's event thread. */
    public void addListener(PoolListener listener) {
        lifecycle.events().add(listener);
    }

    /**
     * Calls the handler for every subsequent event of this type.
     *
     * @return the listener to pass to {@link #removeListener}
     */
    public <E extends PoolEvent> PoolListener on(Class<E> type, Consumer<? super E> handler) {
        PoolListener listener = PoolListener.of(type, handler);
        addListener(listener);
        return listener;
    }

    /** Returns the servers for miners, in the order in which they were added to the builder. */
    public List<FrontEnd> frontEnds() {
        return lifecycle.settings().frontEnds;
    }

    /** Removes a listener, if it is registered. An event that is already being delivered may still reach it. */
    public void removeListener(PoolListener listener) {
        lifecycle.events().remove(listener);
    }

    /** Returns the primary coin, followed by the merge-mined coins; empty before the pool has started. */
    public List<PoolCoin> coins() {
        return runningCoins()
                .map(coin -> handles.computeIfAbsent(coin, PoolCoin::new))
                .toList();
    }

    private Stream<RunningCoin> runningCoins() {
        return lifecycle.running().stream().flatMap(pool -> pool.coins().stream());
    }

    /** Looks up a coin by ticker or chain name; empty before the pool has started or if it does not mine that coin. */
    public Optional<PoolCoin> coin(String name) {
        return coins().stream().filter(coin -> coin.isCalled(name)).findFirst();
    }

    private Optional<PoolCoin> primaryCoin() {
        return coins().stream().findFirst();
    }

    /**
     * Returns the status of each merge-mined coin in configuration order; empty before the pool has started. Blocks
     * until the ledger responds.
     */
    @Internal
    public List<MergedCoinStatus> merged() {
        return lifecycle.running().map(pool -> pool.statistics().merged()).orElse(List.of());
    }

    /** Returns the status of each work source in configuration order; empty without upstreams or before the start. */
    public List<SourceStatus> sources() {
        return lifecycle.sources();
    }

    /**
     * Returns the earnings account of the upstream with this name; empty if its earnings are not shared. Does not block:
     * each call returns the last known figures and refreshes them. {@link Treasury#earnings} has the exact ones.
     */
    @Internal
    public Optional<EarningsReport.Account> earningsOf(String source) {
        return lifecycle.earningsOf(source);
    }

    /** Returns the status of each regional server in configuration order; empty without any, or before the start. */
    @Internal
    public List<RegionStatus> regions() {
        return lifecycle.running().map(pool -> pool.statistics().regions()).orElse(List.of());
    }

    /** Returns how failed outcome checks affect the accounts of the coin with this ticker. Does not block. */
    @Internal
    public Map<String, List<AccountIssue>> accountIssues(String ticker) {
        return lifecycle.running().map(pool -> pool.outcomes().issuesOf(ticker)).orElse(Map.of());
    }

    /** Returns the workers that need attention; empty before the pool has started. */
    @Internal
    public Optional<Fleet> fleet() {
        return lifecycle.running().map(RunningPool::fleet);
    }

    /** Returns the results of the trial blocks since the start. Does not block. */
    @Internal
    public TrialStatus trialBlocks() {
        return lifecycle.running().map(pool -> pool.trials().status()).orElse(TrialStatus.OFF);
    }

    /** Runs a trial block now if one is due. For tests, whose clock does not drive the pool's timers. */
    void runTrialIfDue() {
        lifecycle.running().orElseThrow().trials().runIfDue();
    }

    /** Evaluates the outcome checks now. For tests, which cannot wait a minute for each evaluation. */
    void evaluateOutcomes() {
        lifecycle.running().orElseThrow().outcomes().evaluate();
    }

    /** Returns the figures for earnings estimates, in the order of {@link #coins}. Does not block. */
    public List<CoinOutlook> outlooks() {
        double upstreamFraction = UpstreamFraction.of(sources());
        return runningCoins().map(coin -> coin.outlook(upstreamFraction)).toList();
    }

    /** Returns the payouts of the coin with this ticker or chain name; empty without a wallet or before the start. */
    public Optional<PayoutRun> payouts(String name) {
        return coin(name).flatMap(PoolCoin::payouts);
    }

    /** Returns the payouts of the primary coin; empty without a wallet or before the pool has started. */
    public Optional<PayoutRun> payouts() {
        return primaryCoin().flatMap(PoolCoin::payouts);
    }

    /**
     * Returns the customer accounts.
     *
     * @throws IllegalStateException if the pool has not started
     */
    public Accounts accounts() {
        return new Accounts(started().accounts());
    }

    private RunningPool started() {
        return lifecycle.running().orElseThrow(() -> new IllegalStateException("the pool has not started"));
    }

    /** Returns the interface for manual corrections to the primary coin's ledger; empty before the pool has started. */
    public Optional<LedgerCorrections> corrections() {
        return primaryCoin().map(PoolCoin::corrections);
    }

    /**
     * Returns the query interface of the {@link PoolBuilder#store}, valid until the pool closes; empty without a store.
     */
    public Optional<PoolQuery> query() {
        return storedQuery().map(store -> CurrentQuery.of(store, this::awaitStore, lifecycle.changes()::requireOpen));
    }

    private void awaitStore() {
        runningCoins().findFirst().ifPresent(RunningCoin::awaitStore);
    }

    /** Like {@link #query()}, but its calls never wait for the store to catch up. */
    @Internal
    public Optional<PoolQuery> storedQuery() {
        return Optional.ofNullable(lifecycle.settings().store).map(QueryStore::query);
    }

    /**
     * Returns the query interface for the blocks, credits and payments of the coin with this ticker or chain name;
     * empty if the coin has no store or the pool has not started.
     */
    public Optional<PoolQuery> query(String name) {
        return coin(name).flatMap(PoolCoin::query);
    }

    /**
     * Returns the pools that miners can fail over to while this one is down, according to its {@link
     * PoolBuilder#relay}.
     */
    @Internal
    public List<BackupPool> backupPools() {
        BlockRelay relay = lifecycle.settings().relay;
        return relay == null ? List.of() : relay.backupPools();
    }

    /**
     * Stops accepting shares, finishes those in flight and stops every thread. Idempotent. A {@link #start()} that is
     * still waiting for the node on another thread fails with an exception. A pending interrupt does not cut the
     * shutdown short, and is preserved.
     *
     * <p>The pool's callbacks may call it too. In a listener it returns once everything but the delivery of events has
     * stopped, and the remaining events follow. On the pool's other threads it only begins the shutdown. {@link
     * #termination()} completes when all of that is done, so a callback must not wait for it.
     */
    @Override
    public void close() {
        lifecycle.close();
    }

    /** Call after requesting a shutdown. Makes one of this pool's listeners wait as in {@link #close}; other callers do not wait. */
    @Internal
    public void awaitComponentsIfListener() {
        lifecycle.awaitComponentsIfListener();
    }
}
