package io.otedama;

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
import io.otedama.spi.BackupPool;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.PoolControl;
import io.otedama.spi.PoolQuery;
import io.otedama.spi.QueryStore;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A mining pool inside your application.
 *
 * <pre>{@code
 * try (Pool pool = Pool.builder()
 *         .node(node) // a CoreNode of otedama-node
 *         .payoutAddress("bc1…")
 *         .frontEnd(stratum) // a StratumServer of otedama-stratum
 *         .build()) {
 *     pool.start();
 *     pool.termination().join(); // its threads keep no process alive
 * }
 * }</pre>
 *
 * <p>{@link #start()} connects to the node, waits for the first template, then opens the front ends; it either succeeds
 * whole or leaves nothing running. {@link #close()} drains and ends every thread. A pool starts once. Several pools live in
 * one JVM without knowing of each other. All methods are thread-safe.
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
     * Starts mining. Returns when miners can connect and get work.
     *
     * @throws ConfigurationException when a setting does not fit the chain that the node follows
     * @throws PoolException when the node gave no template within the start time-out, or a port cannot be opened
     * @throws IllegalStateException when the pool was started before
     */
    public void start() {
        try {
            synchronized (lifecycle) {
                if (state != PoolState.NEW) {
                    throw new IllegalStateException("a pool starts once; this one is " + state);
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

    /** Wraps the host's error handler: what is fatal also stops this pool, and so does a heap that is too small. */
    private ErrorHandler failFast() {
        return (where, error, stops) -> {
            boolean fatal = stops || memory.isLasting(error, settings.clock.nanoTime());
            try {
                settings.errorHandler.onError(where, error, fatal);
            } catch (RuntimeException | Error e) {
                LOG.error("the error handler failed when told of {}", where, e);
            }
            if (fatal) {
                Threads.of("otedama-failing", () -> fail(where)).start();
            }
        };
    }

    private void fail(String where) {
        LOG.error("pool stops because of {}", where);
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
     * How the pool is doing. Costs a pass over workers and blocks: for people and monitoring, not for a loop.
     *
     * @throws IllegalStateException when the pool has not started
     */
    public PoolSnapshot snapshot() {
        RunningPool pool = running;
        if (pool == null) {
            throw new IllegalStateException("the pool has not started");
        }
        return pool.snapshot(state, settings.clock.epochMillis());
    }

    /** How the pool is, for an orchestrator or a monitor, in every state of its life. Any thread; asks every part. */
    public PoolHealth health() {
        PoolParts pool = parts;
        return pool == null
                ? PoolHealth.of(state, false, List.of(), List.of())
                : pool.health.report(state, running != null);
    }

    /**
     * Shows a part that runs beside the pool in its health, and so on the page, in metrics and in news. Any thread, at any time.
     *
     * @param part asked by any thread, and never waits; gives null while there is nothing to say
     */
    public void addHealth(Supplier<@Nullable ComponentHealth> part) {
        beside.add(part);
    }

    /** What an operator may do to the pool; empty before it has started. Any thread. */
    public Optional<PoolControl> control() {
        return Optional.ofNullable(running).map(pool -> pool.parts().control());
    }

    /** Who is let in, and what is known of whom: for faces beside the front ends; empty before the pool has started. Any thread. */
    public Optional<Guard> guard() {
        return Optional.ofNullable(running).map(pool -> pool.parts().guard);
    }

    /** Hears of every later event, on the pool's event thread. Any thread. */
    public void addListener(PoolListener listener) {
        events.add(listener);
    }

    /** No events from now on, but for one that is being delivered. Harmless when it never listened. */
    public void removeListener(PoolListener listener) {
        events.remove(listener);
    }

    /** The coins that the pool earns: its own, then those that are mined along; empty before the pool has started. Any thread. */
    public List<PoolCoin> coins() {
        RunningPool pool = running;
        return pool == null ? List.of() : pool.books().coins();
    }

    /** By ticker or chain; empty before the pool has started, or when it earns no such coin. Any thread. */
    public Optional<PoolCoin> coin(String name) {
        return coins().stream().filter(coin -> coin.isCalled(name)).findFirst();
    }

    private Optional<PoolCoin> ownCoin() {
        return coins().stream().findFirst();
    }

    /** How the coins are that are mined along, in the order of the settings; empty before the pool has started. Any thread; asks the books. */
    public List<MergedCoinStatus> merged() {
        RunningPool pool = running;
        return pool == null ? List.of() : pool.merged();
    }

    /** What miners may expect of each coin, in the order of {@link #coins}. Any thread; asks nobody. */
    public List<CoinOutlook> outlooks() {
        return coins().stream().map(PoolCoin::outlook).toList();
    }

    /** The payments of a coin, by its ticker or chain; empty without a wallet, or before the pool has started. */
    public Optional<PayoutRun> payouts(String name) {
        return coin(name).flatMap(PoolCoin::payouts);
    }

    /** The payments of the pool's own coin; empty without a wallet, or before it has started. */
    public Optional<PayoutRun> payouts() {
        return ownCoin().flatMap(PoolCoin::payouts);
    }

    /** Moves money in the books of the pool's own coin by hand; empty before the pool has started. Any thread. */
    public Optional<LedgerCorrections> corrections() {
        return ownCoin().map(PoolCoin::corrections);
    }

    /** Answers from the pool's {@link PoolBuilder#store}, until the pool is closed; empty without a store. Any thread. */
    public Optional<PoolQuery> query() {
        return Optional.ofNullable(settings.store).map(QueryStore::query);
    }

    /**
     * Answers about a coin, by its ticker or chain: its blocks, their credits and its payments. Empty when there is no store for it, or
     * before the pool has started. Any thread.
     */
    public Optional<PoolQuery> query(String name) {
        return coin(name).flatMap(PoolCoin::query);
    }

    /** Where miners can go while this pool is away, as its {@link PoolBuilder#relay} knows it. Any thread. */
    public List<BackupPool> backupPools() {
        return settings.relay == null ? List.of() : settings.relay.backupPools();
    }

    /**
     * Stops taking work, finishes what was taken, ends every thread. Harmless when called again. A {@link #start()} that still
     * waits for its node on another thread ends with an exception. A thread that was interrupted before closes as well as any other,
     * and is still interrupted afterwards.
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

    /** An interrupt would break off whatever a part still has to finish: it waits until all are closed. */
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

    /** Without the lock: who hears of it may end the JVM, and wait there for a hook that closes this pool. */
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
            LOG.error("listeners do not hear that the pool is {}", now, e);
        }
    }
}
