package io.otedama.pool;

import io.otedama.PoolSnapshot;
import io.otedama.PoolState;
import io.otedama.chain.CoinUnit;
import io.otedama.chain.Network;
import io.otedama.error.ConfigurationException;
import io.otedama.error.PoolException;
import io.otedama.pool.check.EarlierDataCheck;
import io.otedama.pool.check.IgnoredLedger;
import io.otedama.pool.check.StartCheck;
import io.otedama.pool.console.CommandOutput;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.console.StopSignal;
import io.otedama.pool.input.Problems;
import io.otedama.pool.run.ClusterNode;
import io.otedama.pool.run.PoolAssembly;
import io.otedama.pool.run.PoolRun;
import io.otedama.pool.settings.PoolOptions;
import io.otedama.pool.settings.PoolSettings;
import io.otedama.spi.ComponentHealth;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The life cycle behind {@code run} and {@code Otedama}. A standalone pool runs until it is stopped; a cluster
 * node starts a new pool each time it becomes the leader. One thread calls {@link #run}.
 */
public final class PoolLife {
    private static final Logger LOG = LoggerFactory.getLogger(RunCommand.class);

    private final PoolSettings settings;
    private final PoolOptions options;
    private final CommandOutput output;
    private final StopSignal stop;
    private boolean isNewLedger;
    private volatile @Nullable PoolRun current;
    private volatile @Nullable ClusterNode clusterNode;

    /**
     * Assembles the pool. A cluster node does so later, when it becomes the leader.
     *
     * @param options the options from which the settings were loaded
     */
    public PoolLife(PoolSettings settings, PoolOptions options, CommandOutput output, StopSignal stop) {
        this.settings = settings;
        this.options = options;
        this.output = output;
        this.stop = stop;
        LOG.info(
                "Starting with nodes {} and payout address {}",
                settings.coin().nodeNames(),
                Objects.toString(settings.address(), "none"));
        if (settings.replica() == null || settings.data() == null) {
            isNewLedger = EarlierDataCheck.startsNewLedger(settings);
            Optional<ComponentHealth> ignoredLedger = IgnoredLedger.health(settings);
            PoolAssembly assembly = PoolAssembly.of(settings);
            ignoredLedger.ifPresent(issue -> assembly.pool().addHealth(() -> issue));
            current = new PoolRun(assembly, output, stop);
        }
    }

    /** Returns the running pool, or null while this cluster node is not the leader. Thread-safe. */
    public @Nullable PoolRun current() {
        return current;
    }

    /** Returns this cluster node, or null until it has joined its cluster. Thread-safe. */
    public @Nullable ClusterNode clusterNode() {
        return clusterNode;
    }

    /**
     * Runs the pool until it stops, and returns the exit code.
     *
     * @param onStarted called when miners can connect or this node becomes a follower; possibly more than once
     */
    public int run(Runnable onStarted) throws InterruptedException {
        PoolRun standalone = current;
        return standalone == null ? runClusterNode(onStarted) : runPool(standalone, onStarted);
    }

    /**
     * Runs the pool whenever this node is the leader. If the pool fails here, this node exits and another takes over.
     */
    private int runClusterNode(Runnable onStarted) throws InterruptedException {
        try (ClusterNode node = ClusterNode.open(settings, output, stop)) {
            clusterNode = node;
            while (node != null) {
                current = null;
                onStarted.run();
                PoolAssembly assembly = node.awaitLeadership(() -> StartCheck.require(settings, options::written));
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
                } catch (PoolException e) {
                    if (node.isLeader()) {
                        throw e;
                    }
                    LOG.info(
                            "Lost the cluster leadership during startup; continuing as a follower: {}", e.getMessage());
                }
            }
            return ExitCode.OK;
        }
    }

    private int runPool(PoolRun run, Runnable onStarted) {
        try (run;
                PeerListReloader peerReloader = new PeerListReloader(
                        options.file(), () -> options.load().federation())) {
            if (run.start()) {
                onStarted.run();
                if (isNewLedger) {
                    EarlierDataCheck.logNewLedger(
                            Objects.requireNonNull(settings.data()),
                            Network.named(run.pool().snapshot().network()).orElse(null));
                }
                peerReloader.start(run.federation(), settings.federation());
                new StartReport(settings, options::written).log(run);
                run.shutdownTrigger().join();
                logShutdown(run);
            }
        } catch (ConfigurationException e) {
            throw Problems.renamed(e, key -> options.written(PoolSettings.key(key)));
        }
        return run.exitCode();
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
