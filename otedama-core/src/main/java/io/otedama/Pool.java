package io.otedama;

import io.otedama.annotation.Internal;
import io.otedama.error.ConfigurationException;
import io.otedama.error.ErrorHandler;
import io.otedama.error.MemoryShortage;
import io.otedama.error.PoolException;
import io.otedama.event.EventBus;
import io.otedama.event.PoolEvent;
import io.otedama.event.PoolListener;
import io.otedama.internal.Threads;
import io.otedama.payment.PayoutRun;
import io.otedama.security.Guard;
import io.otedama.session.FrontEnd;
import io.otedama.spi.AccountIssue;
import io.otedama.spi.BackupPool;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.PoolControl;
import io.otedama.spi.PoolQuery;
import io.otedama.spi.QueryStore;
import io.otedama.upstream.SourceStatus;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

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
 *     pool.termination().join(); // its threads keep no process alive
 * }
 * }</pre>
 *
 * <p>{@link #start()} connects to the node, waits for the first block template and opens the front ends. If it fails,
 * nothing is left running. {@link #close()} finishes the shares in flight and stops every thread. A pool can be started
 * only once. Several independent pools can run in one JVM. Thread-safe.
 */
@SuppressWarnings("removal")
public final class Pool implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Pool.class);

    private final PoolSetup settings;
    private final EventBus events;
    private final CompletableFuture<PoolState> termination = new CompletableFuture<>();
    private final MemoryShortage memory = new MemoryShortage();
    private final Object lifecycle = new Object();
    private final List<Supplier<@Nullable ComponentHealth>> beside = new CopyOnWriteArrayList<>();
    private volatile @Nullable PoolParts parts;
    private volatile @Nullable RunningPool running;
    private volatile PoolState state = PoolState.NEW;
    private volatile @Nullable PoolState last; // how it ended; written under the lock

    Pool(PoolSetup settings) {
        this.settings = settings;
        this.events = new EventBus(failFast());
        settings.listeners.forEach(events::add);
    }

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
        try {
            synchronized (lifecycle) {
                if (state != PoolState.NEW) {
                    throw new IllegalStateException("a pool can be started only once; this one is " + state);
                }
                startParts();
            }
        } finally {
            tellTermination();
        }
    }

    private void startParts() {
        moveTo(PoolState.STARTING);
        try {
            PoolParts made = new PoolParts(settings, events, failFast(), beside);
            parts = made;
            running = made.start();
        } catch (RuntimeException | Error e) {
            end(PoolState.FAILED);
            throw e;
        }
        if (state == PoolState.STARTING) {
            moveTo(PoolState.RUNNING);
        }
    }

    /** Wraps the application's error handler so that a fatal error or a lasting heap shortage also stops the pool. */
    private ErrorHandler failFast() {
        return (where, error, stops) -> {
            boolean fatal = stops || memory.isLasting(error, settings.clock.nanoTime());
            try {
                settings.errorHandler.onError(where, error, fatal);
            } catch (RuntimeException | Error e) {
                LOG.error("The error handler threw an exception while handling an error in {}", where, e);
            }
            if (fatal) {
                Threads.of("otedama-failing", () -> fail(where)).start();
            }
        };
    }

    private void fail(String where) {
        LOG.error("Stopping the pool after a fatal error in {}", where);
        synchronized (lifecycle) {
            if (last != null) {
                return;
            }
            state = PoolState.FAILED;
        }
        close();
    }

    public PoolState state() {
        return state;
    }

    /** Completes when the pool has ended, with {@link PoolState#STOPPED} or {@link PoolState#FAILED}. */
    public CompletableFuture<PoolState> termination() {
        return termination.copy();
    }

    /**
     * Returns the pool's current statistics. This visits every worker and block, so do not call it in a tight loop.
     *
     * @throws IllegalStateException if the pool has not started
     */
    public PoolSnapshot snapshot() {
        RunningPool pool = running;
        if (pool == null) {
            throw new IllegalStateException("the pool has not started");
        }
        return pool.snapshot(state, settings.clock.epochMillis());
    }

    /**
     * Runs every health check and returns the result, for an orchestrator or monitor. Works in every lifecycle state.
     */
    public PoolHealth health() {
        PoolParts pool = parts;
        return pool == null
                ? PoolHealth.of(state, false, List.of(), List.of())
                : pool.health.report(state, running != null);
    }

    /**
     * Adds a health check for a component outside the pool. Its result appears in {@link #health()}, on the dashboard,
     * in metrics and in notifications. May be called at any time.
     *
     * @param part must be thread-safe and must not block; returns null while it has nothing to report
     */
    public void addHealth(Supplier<@Nullable ComponentHealth> part) {
        beside.add(part);
    }

    /** Returns the operator's controls, such as bans and draining; empty before the pool has started. */
    public Optional<PoolControl> control() {
        return Optional.ofNullable(running).map(pool -> pool.parts().control());
    }

    /**
     * Returns the pool's admission control (connection limits and bans), so that other servers such as the HTTP API can
     * share it; empty before the pool has started.
     */
    public Optional<Guard> guard() {
        return Optional.ofNullable(running).map(pool -> pool.parts().guard);
    }

    /** Registers a listener for all subsequent events. It is called on the pool's event thread. */
    public void addListener(PoolListener listener) {
        events.add(listener);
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
        return settings.frontEnds;
    }

    /** Removes a listener, if it is registered. An event that is already being delivered may still reach it. */
    public void removeListener(PoolListener listener) {
        events.remove(listener);
    }

    /** Returns the primary coin, followed by the merge-mined coins; empty before the pool has started. */
    public List<PoolCoin> coins() {
        RunningPool pool = running;
        return pool == null ? List.of() : pool.books().coins();
    }

    /** Looks up a coin by ticker or chain name; empty before the pool has started or if it does not mine that coin. */
    public Optional<PoolCoin> coin(String name) {
        return coins().stream().filter(coin -> coin.isCalled(name)).findFirst();
    }

    private Optional<PoolCoin> ownCoin() {
        return coins().stream().findFirst();
    }

    /**
     * Returns the status of each merge-mined coin in configuration order; empty before the pool has started. Blocks
     * until the ledger responds.
     */
    public List<MergedCoinStatus> merged() {
        RunningPool pool = running;
        return pool == null ? List.of() : pool.merged();
    }

    /** Returns the status of each work source in configuration order; empty without upstreams or before the start. */
    public List<SourceStatus> sources() {
        PoolParts pool = parts;
        return pool == null ? List.of() : pool.sources();
    }

    /**
     * Returns the earnings account of the upstream with this name; empty if its earnings are not shared. Does not block:
     * each call returns the last known figures and refreshes them. {@link Treasury#earnings} has the exact ones.
     */
    public Optional<EarningsReport.Account> earningsOf(String source) {
        return Optional.ofNullable(parts).flatMap(pool -> pool.earningsOf(source));
    }

    /** Returns how failed outcome checks affect the accounts of the coin with this ticker. Does not block. */
    @Internal
    public Map<String, List<AccountIssue>> accountIssues(String ticker) {
        RunningPool pool = running;
        return pool == null ? Map.of() : pool.parts().outcomes().issuesOf(ticker);
    }

    /** Evaluates the outcome checks now. For tests, which cannot wait a minute for each evaluation. */
    void evaluateOutcomes() {
        Objects.requireNonNull(running).parts().outcomes().evaluate();
    }

    /** Returns the figures for earnings estimates, in the order of {@link #coins}. Does not block. */
    public List<CoinOutlook> outlooks() {
        double upstreamFraction = UpstreamPart.of(sources());
        return coins().stream().map(coin -> coin.outlook(upstreamFraction)).toList();
    }

    /** Returns the payouts of the coin with this ticker or chain name; empty without a wallet or before the start. */
    public Optional<PayoutRun> payouts(String name) {
        return coin(name).flatMap(PoolCoin::payouts);
    }

    /** Returns the payouts of the primary coin; empty without a wallet or before the pool has started. */
    public Optional<PayoutRun> payouts() {
        return ownCoin().flatMap(PoolCoin::payouts);
    }

    /** Returns the interface for manual corrections to the primary coin's ledger; empty before the pool has started. */
    public Optional<LedgerCorrections> corrections() {
        return ownCoin().map(PoolCoin::corrections);
    }

    /**
     * Returns the query interface of the {@link PoolBuilder#store}, valid until the pool closes; empty without a store.
     */
    public Optional<PoolQuery> query() {
        return Optional.ofNullable(settings.store).map(QueryStore::query);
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
    public List<BackupPool> backupPools() {
        return settings.relay == null ? List.of() : settings.relay.backupPools();
    }

    /**
     * Stops accepting shares, finishes those in flight and stops every thread. Idempotent. A {@link #start()} that is
     * still waiting for the node on another thread fails with an exception. A pending interrupt does not cut the
     * shutdown short, and is preserved.
     */
    @Override
    public void close() {
        PoolParts pool = parts;
        if (pool != null) {
            pool.abandon();
        }
        synchronized (lifecycle) {
            PoolState before = state;
            if (last == null) {
                if (before != PoolState.FAILED && before != PoolState.NEW) {
                    moveTo(PoolState.DRAINING);
                }
                end(before == PoolState.FAILED ? PoolState.FAILED : PoolState.STOPPED);
            }
        }
        tellTermination();
    }

    /** Closes all components. A pending interrupt would abort their last writes, so it is deferred until afterwards. */
    private void end(PoolState how) {
        PoolParts pool = parts;
        boolean interrupted = Thread.interrupted();
        try {
            if (pool == null) {
                settings.closeParts();
            } else {
                pool.close();
            }
            moveTo(how);
            events.close();
            last = how;
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Call without the lock: a callback may exit the JVM and wait there for a shutdown hook that closes this pool. */
    private void tellTermination() {
        PoolState ended = last;
        if (ended != null) {
            termination.complete(ended);
        }
    }

    private void moveTo(PoolState now) {
        state = now;
        LOG.info("pool is {}", now);
        try {
            events.publish(new PoolEvent.StateChanged(settings.clock.epochMillis(), now.name()));
        } catch (RuntimeException e) { // a host's clock must not keep the pool from ending
            LOG.error("Could not notify listeners that the pool is {}", now, e);
        }
    }
}
