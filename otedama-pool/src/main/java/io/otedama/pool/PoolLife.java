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
    private volatile @Nullable ClusterNode member;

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
    public @Nullable ClusterNode member() {
        return member;
    }

    /**
     * Runs the pool until it stops, and returns the exit code.
     *
     * @param begun called when miners can connect or this node becomes a follower; possibly more than once
     */
    public int run(Runnable begun) throws InterruptedException {
        PoolRun alone = current;
        return alone == null ? lead(begun) : live(alone, begun);
    }

    /**
     * Runs the pool whenever this node is the leader. If the pool fails here, this node exits and another takes over.
     */
    private int lead(Runnable begun) throws InterruptedException {
        try (ClusterNode joined = ClusterNode.open(settings, output, stop)) {
            member = joined;
            while (joined != null) {
                current = null;
                begun.run();
                PoolAssembly pool = joined.awaitLeadership(() -> StartCheck.require(settings, options::written));
                if (pool == null) {
                    break;
                }
                PoolRun run = new PoolRun(pool, output, stop);
                current = run;
                try {
                    int code = live(run, begun);
                    if (!run.hasLostLeadership()) {
                        return code;
                    }
                } catch (PoolException e) {
                    if (joined.leads()) {
                        throw e;
                    }
                    LOG.info(
                            "Lost the cluster leadership during startup; continuing as a follower: {}", e.getMessage());
                }
            }
            return ExitCode.OK;
        }
    }

    private int live(PoolRun run, Runnable begun) {
        try (run;
                PeerListReloader members = new PeerListReloader(
                        options.file(), () -> options.load().federation())) {
            if (run.start()) {
                begun.run();
                if (isNewLedger) {
                    EarlierDataCheck.logNewLedger(
                            Objects.requireNonNull(settings.data()),
                            Network.named(run.pool().snapshot().network()).orElse(null));
                }
                members.start(run.federation(), settings.federation());
                new StartReport(settings, options::written).tell(run);
                run.ending().join();
                report(run);
            }
        } catch (ConfigurationException e) {
            throw Problems.renamed(e, key -> options.written(PoolSettings.key(key)));
        }
        return run.exitCode();
    }

    private static void report(PoolRun run) {
        if (run.pool().state() == PoolState.RUNNING) {
            PoolSnapshot last = run.pool().snapshot();
            LOG.info(
                    "Stopping after {} shares and {} blocks; earned {}",
                    last.creditedShares(),
                    last.blocks().size(),
                    CoinUnit.of(Network.named(last.network())).format(last.earned()));
        }
    }
}
