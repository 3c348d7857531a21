package io.otedama.pool;

import io.otedama.PoolHealth;
import io.otedama.PoolSnapshot;
import io.otedama.PoolState;
import io.otedama.chain.CoinUnit;
import io.otedama.chain.Network;
import io.otedama.error.ConfigurationException;
import io.otedama.error.PoolException;
import io.otedama.internal.Log;
import io.otedama.internal.PoolClosedException;
import io.otedama.internal.SafeClose;
import io.otedama.internal.ThreadLabel;
import io.otedama.internal.ThreadWatch;
import io.otedama.pool.check.ClusterNodeCheck;
import io.otedama.pool.check.EarlierDataCheck;
import io.otedama.pool.check.IgnoredLedger;
import io.otedama.pool.console.CommandOutput;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.console.StopSignal;
import io.otedama.pool.input.Problems;
import io.otedama.pool.run.ClusterNode;
import io.otedama.pool.run.FollowerHooks;
import io.otedama.pool.run.PoolAssembly;
import io.otedama.pool.run.PoolRun;
import io.otedama.pool.run.RegionalServer;
import io.otedama.pool.settings.PoolOptions;
import io.otedama.pool.settings.PoolSettings;
import io.otedama.pool.status.PoolStatus;
import io.otedama.pool.status.StatusResponder;
import io.otedama.spi.ComponentHealth;
import io.otedama.stratum.ServerPorts;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The life cycle behind {@code run} and {@code Otedama}. A standalone pool runs until it is stopped; a cluster
 * node starts a new pool each time it becomes the leader, and a regional server each time the main pool's settings
 * change. One thread calls {@link #run}.
 */
public final class PoolLife {
    private static final Log LOG = Log.of(RunCommand.class);

    /** One label for all the engines that a cluster node or regional server starts in turn. */
    private final ThreadLabel label = ThreadLabel.innerOrNext();

    private final PoolSettings settings;
    private final PoolOptions options;
    private final CommandOutput output;
    private final StopSignal stop;
    private final FatalErrors fatalErrors;
    private final @Nullable RegionalServer regionalServer;
    private boolean isNewLedger;
    private @Nullable ServerPorts heldPorts;
    private Supplier<@Nullable ComponentHealth> processHealth = () -> null;
    private Runnable onServing = () -> {};
    private volatile @Nullable PoolRun current;
    private volatile @Nullable ClusterNode clusterNode;

    /**
     * Assembles the pool. A cluster node does so later, when it becomes the leader, and a regional server when it has
     * the main pool's settings.
     *
     * @param options the options from which the settings were loaded
     */
    public PoolLife(PoolSettings settings, PoolOptions options, CommandOutput output, StopSignal stop) {
        this.settings = settings;
        this.options = options;
        this.output = output;
        this.stop = stop;
        this.fatalErrors = new FatalErrors(stop);
        String address = settings.region() == null ? settings.address() : "from the main pool";
        LOG.info(
                "Starting with nodes {}{}",
                settings.coin().nodeNames(),
                address == null ? "" : " and payout address " + address);
        regionalServer = settings.region() == null ? null : new RegionalServer(settings, output, stop);
        if (regionalServer == null && (settings.replica() == null || settings.data() == null)) {
            isNewLedger = EarlierDataCheck.startsNewLedger(settings);
            Optional<ComponentHealth> ignoredLedger = IgnoredLedger.health(settings);
            ThreadWatch.Scope threads = fatalErrors.watch();
            try {
                PoolAssembly assembly = label.call(() -> PoolAssembly.of(settings));
                ignoredLedger.ifPresent(issue -> assembly.pool().addHealth(() -> issue));
                current = label.call(() -> new PoolRun(assembly, output, stop));
            } finally {
                threads.exit();
            }
        }
    }

    /** Returns the label of this pool's threads. */
    ThreadLabel label() {
        return label;
    }

    /** Makes the first pool take over these ports and their waiting connections. Call before {@link #run}. */
    void adopt(ServerPorts ports) {
        heldPorts = ports;
    }

    /**
     * Call before {@link #run}.
     *
     * @param health an issue of the whole process, or null, which is reported in every role
     * @param onServing called each time that a pool or a follower has opened all its ports, and when a pool begins to
     *     wait for a sync, which takes longer than anybody waits for the result of a reload
     */
    void supervise(Supplier<@Nullable ComponentHealth> health, Runnable onServing) {
        this.processHealth = health;
        this.onServing = onServing;
    }

    /** Returns the running pool, or null while this cluster node is not the leader. Thread-safe. */
    public @Nullable PoolRun current() {
        return current;
    }

    /** Returns the health of a cluster node or regional server that runs no pool now, or else null. Thread-safe. */
    public @Nullable PoolHealth healthBetweenRuns() {
        ClusterNode node = clusterNode;
        if (node != null) {
            return node.health();
        }
        return regionalServer == null ? null : regionalServer.health();
    }

    /** Closes what is open, in place of {@link #run}. */
    public void discard() {
        PoolRun run = current;
        if (run == null) {
            settings.custom().close();
        } else {
            run.close();
        }
    }

    /**
     * Runs the pool until it stops, and returns the exit code.
     *
     * @param onStarted called when miners can connect or this node becomes a follower; possibly more than once
     */
    public int run(Runnable onStarted) throws InterruptedException {
        ThreadWatch.Scope threads = fatalErrors.watch();
        ThreadWatch.Scope labelled = label.enter();
        try {
            return fatalErrors.exitCode(runInRole(onStarted));
        } finally {
            labelled.exit();
            threads.exit();
        }
    }

    private int runInRole(Runnable onStarted) throws InterruptedException {
        PoolRun standalone = current;
        if (regionalServer == null && standalone == null) {
            return runClusterNode(onStarted);
        }
        StatusResponder status = respondToStatus();
        try (status) {
            return regionalServer == null
                    ? runPool(Objects.requireNonNull(standalone), onStarted)
                    : runRegionalServer(regionalServer, onStarted);
        }
    }

    /** Returns null if there is no data directory through which the command could reach this pool. */
    private @Nullable StatusResponder respondToStatus() {
        Path data = settings.data();
        return data == null ? null : StatusResponder.start(data, this::status);
    }

    private PoolStatus status() {
        PoolRun run = current;
        PoolHealth waiting = healthBetweenRuns();
        if (waiting == null || (run != null && !run.pool().termination().isDone())) {
            return PoolStatus.of(Objects.requireNonNull(run).pool());
        }
        ClusterNode node = clusterNode;
        List<ComponentHealth> components = Stream.concat(
                        waiting.components().stream(), Stream.ofNullable(processHealth.get()))
                .toList();
        return PoolStatus.of(
                node == null || node.isLeader() ? PoolStatus.State.STARTING : PoolStatus.State.FOLLOWER,
                new PoolHealth(
                        waiting.state(),
                        waiting.started(),
                        waiting.live(),
                        waiting.ready(),
                        waiting.reasons(),
                        components));
    }

    /**
     * Runs the pool whenever this node is the leader. If the pool fails here, this node exits and another takes over.
     */
    private int runClusterNode(Runnable onStarted) throws InterruptedException {
        FollowerHooks hooks = new FollowerHooks(processHealth, onServing);
        StatusResponder status = null;
        try (ClusterNode node =
                ClusterNode.open(settings, new ClusterNodeCheck(settings, options::written), output, stop)) {
            clusterNode = node;
            status = node == null ? null : respondToStatus();
            while (node != null) {
                current = null;
                onStarted.run();
                PoolAssembly assembly = node.awaitLeadership(hooks);
                if (assembly == null) {
                    break;
                }
                PoolRun run = new PoolRun(assembly, output, stop);
                current = run;
                try {
                    int code = runPool(run, onStarted);
                    if (!run.hasLostLeadership()) {
                        return code;
                    }
                } catch (PoolException | PoolClosedException e) {
                    if (node.isLeader()) {
                        throw e;
                    }
                    LOG.info(
                            "Lost the cluster leadership during startup; continuing as a follower: {}", e.getMessage());
                }
            }
            return ExitCode.OK;
        } finally {
            SafeClose.close(status);
        }
    }

    /** Runs one pool for each version of the main pool's settings. */
    private int runRegionalServer(RegionalServer server, Runnable onStarted) throws InterruptedException {
        try {
            PoolAssembly assembly;
            while ((assembly = server.awaitAssembly()) != null) {
                PoolRun run = new PoolRun(assembly, output, stop);
                current = run;
                int code = runPool(run, () -> {
                    server.keepPortsOf(run);
                    onStarted.run();
                });
                if (!run.isOutdated()) {
                    return code;
                }
                server.prepareRestart();
            }
            return ExitCode.OK;
        } finally {
            if (current == null) {
                discard();
            }
        }
    }

    private int runPool(PoolRun run, Runnable onStarted) {
        if (heldPorts != null) {
            run.server().adopt(heldPorts);
            heldPorts = null;
        }
        try (run;
                PeerListReloader peerReloader = new PeerListReloader(
                        options.file(), () -> options.load().federation())) {
            run.pool().addHealth(processHealth);
            run.whenAwaitingSync(onServing);
            try {
                serve(run, peerReloader, onStarted);
            } catch (RuntimeException e) {
                // The application may close the engine at any time, and the steps after the engine's start then fail.
                PoolState state = run.pool().state();
                if (state != PoolState.DRAINING && state != PoolState.STOPPED) {
                    throw e;
                }
                LOG.debug("The engine was closed while it was in use: {}", e.toString());
            }
        } catch (ConfigurationException e) {
            throw Problems.renamed(e, key -> options.written(PoolSettings.key(key)));
        }
        return run.exitCode();
    }

    private void serve(PoolRun run, PeerListReloader peerReloader, Runnable onStarted) {
        if (!run.start()) {
            return;
        }
        onServing.run();
        onStarted.run();
        if (isNewLedger) {
            EarlierDataCheck.onNewLedger(
                            Objects.requireNonNull(settings.data()),
                            Network.named(run.pool().snapshot().network()).orElse(null))
                    .ifPresent(issue -> run.pool().addHealth(() -> issue));
        }
        peerReloader.start(run.federation(), settings.federation());
        new StartReport(run.settings(), options::written).log(run);
        run.shutdownTrigger().join();
        logShutdown(run);
    }

    private static void logShutdown(PoolRun run) {
        if (run.pool().state() == PoolState.RUNNING) {
            PoolSnapshot snapshot = run.pool().snapshot();
            LOG.info(
                    "Stopping after {} shares and {} blocks; earned {}",
                    snapshot.creditedShares(),
                    snapshot.blocks().size(),
                    CoinUnit.of(Network.named(snapshot.network())).format(snapshot.earned()));
        }
    }
}
