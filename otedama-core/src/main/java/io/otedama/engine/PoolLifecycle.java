package io.otedama.engine;

import io.otedama.EarningsReport;
import io.otedama.PoolHealth;
import io.otedama.PoolState;
import io.otedama.activity.ActivityLog;
import io.otedama.error.ErrorHandler;
import io.otedama.error.MemoryShortage;
import io.otedama.event.EventBus;
import io.otedama.event.PoolEvent;
import io.otedama.host.HostMetrics;
import io.otedama.internal.GuardedErrors;
import io.otedama.internal.Log;
import io.otedama.internal.ThreadLabel;
import io.otedama.internal.ThreadWatch;
import io.otedama.internal.Threads;
import io.otedama.spi.ComponentHealth;
import io.otedama.upstream.SourceStatus;
import io.otedama.watch.status.StatusMetrics;
import io.otedama.watch.status.StatusSeries;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The state machine of a pool: starts it once, and closes it on request or after a fatal error. Thread-safe. */
public final class PoolLifecycle {
    /** Named after the public type, by which applications configure their logging. */
    private static final Log LOG = Log.of("io.otedama.Pool");

    private final ThreadLabel label = ThreadLabel.innerOrNext();
    private final PoolSetup settings;
    private final EventBus events;
    private final LedgerEvents ledgerEvents;
    private final LedgerChanges changes = new LedgerChanges();
    private final CompletableFuture<PoolState> termination = new CompletableFuture<>();

    /** Completes when a shutdown has only the listeners left to wait for. */
    private final CompletableFuture<Void> componentsClosed = new CompletableFuture<>();

    private final MemoryShortage memory = new MemoryShortage();
    private final AtomicBoolean isCloseDelegated = new AtomicBoolean();
    private final Object lock = new Object();
    private final List<Supplier<@Nullable ComponentHealth>> externalChecks = new CopyOnWriteArrayList<>();
    private volatile @Nullable EngineAssembly assembly;
    private volatile @Nullable RunningPool running;
    private volatile PoolState state = PoolState.NEW;

    /** An interrupted start ends as FAILED, but it was asked for, so the log must not call it that. */
    private volatile boolean isStartCancelled;

    /** Kept for a start that has not yet created the assembly, through which it is aborted. */
    private volatile boolean isCloseRequested;

    /** Set before the error handler runs, so that the pool ends as FAILED even if the handler closes it. */
    private volatile boolean hasFatalError;

    /** STOPPED or FAILED once everything is closed; written under the lock. */
    private volatile @Nullable PoolState finalState;

    /**
     * Creates a pool from a copy of the setup.
     *
     * @throws io.otedama.error.ConfigurationException listing every invalid setting
     */
    public PoolLifecycle(PoolSetup setup) {
        this.settings = setup.validatedCopy();
        settings.activity = ActivityLog.in(settings.dataDirectory, settings.clock);
        this.events = label.call(() -> new EventBus(failFast()));
        this.ledgerEvents = new LedgerEvents(events);
        settings.listeners.forEach(events::add);
    }

    public void start() {
        try {
            synchronized (lock) {
                if (state != PoolState.NEW) {
                    throw new IllegalStateException("a pool can be started only once; this one is " + state);
                }
                label.run(this::startComponents);
            }
        } finally {
            completeTermination();
        }
    }

    private void startComponents() {
        moveTo(PoolState.STARTING);
        ErrorHandler errors = failFast();
        Optional<StatusMetrics> status = settings.exportsStatus
                ? Optional.of(new StatusMetrics(new HostMetrics(settings.metrics, errors), this::status, errors))
                : Optional.empty();
        ThreadWatch.Scope threads = new ThreadWatch((name, cause) -> errors.onError(name, cause, true)).enter();
        try {
            EngineAssembly created =
                    new EngineAssembly(settings, events, ledgerEvents, changes, errors, externalChecks);
            assembly = created;
            if (isCloseRequested) {
                created.abortStart();
            }
            status.ifPresent(created::export);
            running = created.start();
            ledgerEvents.release();
        } catch (RuntimeException | Error e) {
            isStartCancelled = Thread.currentThread().isInterrupted();
            end(PoolState.FAILED);
            throw e;
        } finally {
            threads.exit();
        }
        if (state == PoolState.STARTING) {
            moveTo(PoolState.RUNNING);
        }
        status.ifPresent(StatusMetrics::refresh);
    }

    private StatusSeries status() {
        StatusSeries series = StatusSeries.of(health());
        running()
                .ifPresent(pool -> series.addServers(
                        pool.statistics().regions(), pool.trials().status()));
        return series;
    }

    /** Wraps the application's error handler so that a fatal error or a lasting heap shortage also stops the pool. */
    private ErrorHandler failFast() {
        ErrorHandler handler = new GuardedErrors(settings.errorHandler);
        return (where, error, isFatal) -> {
            boolean fatal = isFatal || memory.isLasting(error, settings.clock.nanoTime());
            if (fatal) {
                hasFatalError = true;
            }
            // The handler may close the pool, and a node that the application built has threads without the label.
            label.run(() -> handler.onError(where, error, fatal));
            if (fatal) {
                Threads.expendable("otedama-failing", () -> fail(where)).start();
            }
        };
    }

    private void fail(String where) {
        LOG.error("Stopping the pool after a fatal error in {}", where);
        finishClose();
    }

    public PoolState state() {
        return state;
    }

    public CompletableFuture<PoolState> termination() {
        return termination.copy();
    }

    public PoolSetup settings() {
        return settings;
    }

    public LedgerChanges changes() {
        return changes;
    }

    public EventBus events() {
        return events;
    }

    /** Returns empty until the start has succeeded, and the same object ever after. */
    public Optional<RunningPool> running() {
        return Optional.ofNullable(running);
    }

    public PoolHealth health() {
        EngineAssembly components = assembly;
        return components == null
                ? PoolHealthCheck.summarize(state, false, List.of(), List.of())
                : components.health(state, running != null);
    }

    public void addHealthCheck(Supplier<@Nullable ComponentHealth> check) {
        externalChecks.add(check);
    }

    public List<SourceStatus> sources() {
        return Optional.ofNullable(assembly).map(EngineAssembly::sources).orElse(List.of());
    }

    public Optional<EarningsReport.Account> earningsOf(String source) {
        return Optional.ofNullable(assembly).flatMap(components -> components.earningsOf(source));
    }

    /** The shutdown waits for the pool's own threads, so those leave it to another. */
    public void close() {
        if (finalState == null && label.includesCaller()) {
            if (isCloseDelegated.compareAndSet(false, true)) {
                Threads.expendable("otedama-closing", this::closeAndWait).start();
            }
            awaitComponentsIfListener();
        } else {
            closeAndWait();
        }
    }

    /**
     * A listener can wait for everything but its own events. It may go on to exit the JVM, or to close a database that the pool
     * still needs.
     */
    public void awaitComponentsIfListener() {
        if (events.isCallerListener()) {
            componentsClosed.join();
        }
    }

    private void closeAndWait() {
        isCloseRequested = true;
        EngineAssembly components = assembly;
        if (components != null) {
            components.abortStart();
        }
        finishClose();
    }

    private void finishClose() {
        synchronized (lock) {
            if (finalState == null) {
                if (hasFatalError) {
                    state = PoolState.FAILED;
                } else if (state == PoolState.RUNNING) {
                    moveTo(PoolState.DRAINING);
                }
                label.run(() -> end(state == PoolState.FAILED ? PoolState.FAILED : PoolState.STOPPED));
            }
        }
        completeTermination();
    }

    /** Closes all components. A pending interrupt would abort their last writes, so it is deferred until afterwards. */
    private void end(PoolState endState) {
        EngineAssembly components = assembly;
        boolean interrupted = Thread.interrupted();
        try {
            if (components == null) {
                settings.closeAdapters();
            } else {
                components.close();
            }
            changes.close();
            ledgerEvents.release();
            moveTo(endState);
            componentsClosed.complete(null);
            events.close();
            finalState = endState;
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Call without the lock: a callback may exit the JVM and wait there for a shutdown hook that closes this pool. */
    private void completeTermination() {
        PoolState ended = finalState;
        if (ended != null) {
            termination.complete(ended);
        }
    }

    private void moveTo(PoolState next) {
        state = next;
        if (isStartCancelled) {
            LOG.info("The pool's start was cancelled");
        } else {
            LOG.info("pool is {}", next);
        }
        try {
            events.publish(new PoolEvent.StateChanged(settings.clock.epochMillis(), next.name()));
        } catch (RuntimeException e) { // an application's clock must not keep the pool from ending
            LOG.error("Could not notify listeners that the pool is {}", next, e);
        }
    }
}
