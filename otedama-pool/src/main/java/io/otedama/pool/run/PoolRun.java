package io.otedama.pool.run;

import io.otedama.Pool;
import io.otedama.PoolState;
import io.otedama.chain.Network;
import io.otedama.error.ConfigProblem;
import io.otedama.error.ConfigurationException;
import io.otedama.error.PoolException;
import io.otedama.gateway.alert.Subscriptions;
import io.otedama.gateway.notify.Notifier;
import io.otedama.gateway.remote.PoolReporter;
import io.otedama.gateway.view.PoolSource;
import io.otedama.internal.Log;
import io.otedama.internal.SafeClose;
import io.otedama.internal.Threads;
import io.otedama.internal.Timeouts;
import io.otedama.p2p.Federation;
import io.otedama.pool.backup.ContinuousBackup;
import io.otedama.pool.console.CommandOutput;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.console.StopSignal;
import io.otedama.pool.console.ThreadBreak;
import io.otedama.pool.input.ListenAddress;
import io.otedama.pool.request.RequestInbox;
import io.otedama.pool.settings.OpenPort;
import io.otedama.pool.settings.PoolSettings;
import io.otedama.pool.settings.Sv2Port;
import io.otedama.spi.ShareJournal;
import io.otedama.storage.jdbc.PostgresStore;
import io.otedama.stratum.StratumServer;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/**
 * One run of an assembled pool: starts it, prints the addresses that it listens on, and signals when it should end.
 * Not thread-safe.
 */
public final class PoolRun implements AutoCloseable {
    private static final Log LOG = Log.of(PoolRun.class);
    private static final Set<String> LISTEN_KEYS = Set.of("stratum.listen", "http.listen", "federation.listen");

    private static final long HTTP_START_DELAY_MS = 5_000;

    private final PoolAssembly assembly;
    private final CommandOutput output;
    private final StopSignal stop;
    private final @Nullable Notifier notifier;
    private final @Nullable RequestInbox inbox;
    private volatile @Nullable Throwable httpFailure;
    private volatile boolean hasFailedBeforeStop;
    private boolean startAborted;
    private boolean lostLeadership;
    private boolean outdated;
    private @Nullable PostgresStore reportStore;
    private @Nullable PoolReporter reporter;

    public PoolRun(PoolAssembly assembly, CommandOutput output, StopSignal stop) {
        this.assembly = assembly;
        this.output = output;
        this.stop = stop;
        this.notifier = assembly.newNotifier();
        Path data = assembly.settings().data();
        this.inbox = data == null ? null : new RequestInbox(data, assembly.pool());
        subscriptions().ifPresent(assembly.http()::serve);
    }

    /** Returns the customers' contacts; empty if the pool sends them no alerts. */
    public Optional<Subscriptions> subscriptions() {
        return notifier == null ? Optional.empty() : notifier.subscriptions();
    }

    /** Returns the federation with peer pools, or null if there is none. */
    @Nullable
    public Federation federation() {
        return assembly.federation() == null ? null : assembly.federation().federation();
    }

    /**
     * Starts the pool and returns when miners can get work. A stop signal aborts the start.
     *
     * @return false if the start was aborted
     * @throws ConfigurationException if a setting does not match the node's chain
     * @throws PoolException if the start failed for another reason
     */
    public boolean start() {
        ThreadBreak interrupter = new ThreadBreak();
        CompletableFuture<Void> stopRequest = stop.requested();
        var unused = stopRequest.thenRun(() -> abortStart(interrupter));
        scheduleHttpOpen(interrupter);
        try {
            try (interrupter) {
                assembly.http().requirePortFree();
                pool().start();
            }
            if (inbox != null) {
                inbox.start();
            }
            announceStratumPorts(); // Announce the Stratum ports before opening HTTP, which takes a second to set up.
            assembly.http().open(PoolSource.of(pool()), output);
            assembly.http().publishPorts(assembly.settings(), assembly.server());
            assembly.http().announce(output);
            startAuxiliaryServices();
            return true;
        } catch (ConfigurationException e) {
            throw translate(e);
        } catch (PoolException e) {
            if (stop.isRequested() && !hasFailedBeforeStop) {
                startAborted = true;
                return false;
            }
            Throwable httpError = httpFailure;
            if (httpError instanceof ConfigurationException configError) {
                throw translate(configError);
            }
            throw httpError == null
                    ? e
                    : httpError instanceof PoolException poolError ? poolError : new CompletionException(httpError);
        } finally {
            stopRequest.cancel(false); // The signal outlives this run, and would retain it.
        }
    }

    /** A start that has failed only waits for its listeners, which may request the stop. Its error must still be reported. */
    private void abortStart(ThreadBreak interrupter) {
        if (pool().state() == PoolState.FAILED) {
            hasFailedBeforeStop = true;
        } else {
            interrupter.run();
        }
    }

    /** Runs the action within {@link #start} if that has to wait for a node that is syncing, and for nothing else. */
    public void whenAwaitingSync(Runnable action) {
        var unused = assembly.sync().begun().thenRun(action);
    }

    /**
     * Schedules HTTP and the notifier to start after a delay. Miners that wait for a restart have priority, but a pool
     * that is itself waiting for its node should report its health in the meantime.
     */
    private void scheduleHttpOpen(Runnable onFailure) {
        Runnable open = () -> {
            try {
                assembly.http().open(PoolSource.of(pool()), output);
                if (pool().state() == PoolState.STARTING) {
                    httpUrl().ifPresent(url -> LOG.info("The pool is still starting; its dashboard is at {}", url));
                }
                startNotifier();
            } catch (RuntimeException | Error e) {
                httpFailure = e;
                onFailure.run();
            }
        };
        Timeouts.after(HTTP_START_DELAY_MS).execute(Threads.of("otedama-http", open)::start);
    }

    private void startAuxiliaryServices() {
        pool().addHealth(assembly.http()::health);
        Network chain = pool().coins().get(0).chain();
        pool().addHealth(MissingBackup.check(settings(), chain, assembly.backup()));
        SizeCheck size = new SizeCheck(settings().size());
        size.mismatch().ifPresent(LOG::warn);
        pool().addHealth(() -> size.health(server().connections()));
        if (assembly.federation() != null) {
            assembly.federation().start();
        }
        startNotifier();
        if (assembly.settings().store() != null && assembly.journal() != null) {
            reportStore = assembly.settings().store().open();
            reportStore.belongTo(assembly.journal());
            reporter = new PoolReporter(PoolSource.of(pool()), reportStore, assembly.http()::about);
            reporter.start();
        }
    }

    private void startNotifier() {
        if (notifier != null) {
            notifier.start();
        }
    }

    private void announceStratumPorts() {
        for (OpenPort port : OpenPort.of(assembly.settings(), assembly.server())) {
            output.printResult("stratum: listening on " + port.address() + (port.isTls() ? " tls" : ""));
        }
        Sv2Port sv2 = assembly.settings().sv2();
        if (sv2 != null) {
            int port = assembly.server().sv2Address().getPort();
            output.printResult("sv2: listening on " + ListenAddress.format(sv2.listen(), port) + " authority="
                    + assembly.server().authorityKey());
        }
    }

    /** Converts a port-in-use failure to a plain {@link PoolException}, because it is not a mistake in the settings. */
    private static PoolException translate(ConfigurationException e) {
        boolean onlyPortProblems = e.problems().stream().allMatch(p -> LISTEN_KEYS.contains(p.key()));
        ConfigProblem first = e.problems().get(0);
        return onlyPortProblems ? new PoolException(first.problem() + ". " + first.remedy()) : e;
    }

    /** Returns the settings of this run, which on a regional server include the main pool's. */
    public PoolSettings settings() {
        return assembly.settings();
    }

    /** Returns the Stratum server. */
    public StratumServer server() {
        return assembly.server();
    }

    /** Returns the dashboard's URL; empty if HTTP is off. */
    public Optional<String> httpUrl() {
        return assembly.http().url();
    }

    int httpPort() {
        return assembly.http().boundPort();
    }

    /** Returns null if the journal is in memory. */
    public @Nullable ShareJournal journal() {
        return assembly.journal();
    }

    public Pool pool() {
        return assembly.pool();
    }

    /** Returns a future that completes when the pool should stop, or has stopped by itself. */
    public CompletableFuture<?> shutdownTrigger() {
        return CompletableFuture.anyOf(
                stop.requested(),
                pool().termination(),
                assembly.feedErrors().memoryExhausted(),
                assembly.leadershipLost(),
                assembly.outdated());
    }

    /** Drains the pool. */
    @Override
    public void close() {
        boolean couldContinue = pool().state() == PoolState.RUNNING && !stop.isRequested();
        lostLeadership = couldContinue && assembly.leadershipLost().isDone();
        outdated = couldContinue && assembly.outdated().isDone();
        SafeClose.close(inbox);
        SafeClose.close(assembly.http());
        SafeClose.close(notifier);
        SafeClose.close(assembly.federation());
        pool().close();
        // If the pool terminated on another thread, this waits until the plug-ins are closed.
        assembly.plugins().close();
        if (reporter != null && reportStore != null) {
            reporter.close(); // Closing the reporter records that the pool has stopped.
            reportStore.close();
        }
    }

    /**
     * Returns whether the pool was closed because this node lost the leadership, to another node or to none; the node
     * then keeps running without a pool. Call after closing.
     */
    public boolean hasLostLeadership() {
        return lostLeadership;
    }

    /** Returns whether this regional server was closed because the main pool's settings changed. Call after closing. */
    public boolean isOutdated() {
        return outdated;
    }

    /** Returns the process exit code. Call after closing. */
    public int exitCode() {
        if (assembly.backup() instanceof ContinuousBackup backup && backup.isOutOfDate()) {
            return ExitCode.CONFIGURATION;
        }
        boolean failed = pool().state() == PoolState.FAILED
                || assembly.feedErrors().memoryExhausted().isDone();
        return failed && !startAborted ? ExitCode.FAILURE : ExitCode.OK;
    }
}
