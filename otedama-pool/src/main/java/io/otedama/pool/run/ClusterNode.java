package io.otedama.pool.run;

import io.otedama.PoolHealth;
import io.otedama.error.ConfigurationException;
import io.otedama.error.PoolException;
import io.otedama.internal.Log;
import io.otedama.pool.backup.BackupFence;
import io.otedama.pool.backup.OutOfDate;
import io.otedama.pool.console.CommandOutput;
import io.otedama.pool.console.StopSignal;
import io.otedama.pool.console.ThreadBreak;
import io.otedama.pool.replica.ClusterKey;
import io.otedama.pool.replica.ReplicaEngine;
import io.otedama.pool.replica.Takeover;
import io.otedama.pool.request.RequestInbox;
import io.otedama.pool.request.TakeoverInbox;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.pool.settings.PoolSettings;
import io.otedama.pool.settings.ReplicaSettings;
import io.otedama.spi.StorePosition;
import io.otedama.storage.journal.BackedUpMark;
import io.otedama.storage.journal.Durability;
import io.otedama.storage.journal.FileJournal;
import io.otedama.storage.replica.MemberRemovedException;
import io.otedama.storage.replica.Membership.Role;
import io.otedama.storage.replica.Replica;
import io.otedama.storage.replica.ReplicaConfig;
import io.otedama.storage.replica.ReplicatedJournal;
import io.otedama.watch.ProblemTimes;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/**
 * A node of a high-availability cluster. Each time it becomes the leader it assembles a pool, which the caller must
 * close when the leadership ends. Not thread-safe, except for {@link #health}.
 */
public final class ClusterNode implements AutoCloseable {
    private static final Log LOG = Log.of(ClusterNode.class);
    private static final Duration JOIN_RETRY_DELAY = Duration.ofSeconds(1);
    private static final Duration BACKUP_WAIT = Duration.ofSeconds(3);

    private final PoolSettings settings;
    private final LeaderChecks checks;
    private final String name;
    private final CommandOutput output;
    private final StopSignal stop;
    private final FileJournal journal;
    private final Path data;
    private final ProblemTimes problemTimes = new ProblemTimes();
    private final TakeoverInbox takeovers;

    /** The backup's last record before this node started, which any later leader of this cluster has. */
    private final Optional<StorePosition> backedUp;

    /** Both are replaced by a takeover. */
    private volatile ReplicaConfig config;

    private volatile Replica replica;

    /** Completing it ends the wait for leadership. It is done whenever this node is not waiting. */
    private volatile CompletableFuture<Order> nextOrder = new CompletableFuture<>();

    /** A takeover that has passed its checks, for the node's own thread to commit. */
    private record Order(Takeover takeover, CompletableFuture<Takeover.Report> result) {}

    private ClusterNode(
            PoolSettings settings,
            LeaderChecks checks,
            Path data,
            ReplicaConfig config,
            CommandOutput output,
            StopSignal stop) {
        this.settings = settings;
        this.checks = checks;
        this.data = data;
        this.name = config.self();
        this.output = output;
        this.stop = stop;
        this.config = config;
        this.takeovers = new TakeoverInbox(data, this::onTakeoverRequest);
        this.backedUp = BackupFence.lastRecord(settings.backup(), BACKUP_WAIT);
        // The Raft log makes each batch durable, so an fsync of the journal would only delay the response.
        this.journal = PoolAssembly.openJournal(settings, data, Durability.OPERATING_SYSTEM);
        try {
            RequestInbox.deleteStale(data); // This node may have been the leader when it was killed.
            takeovers.deleteStale();
            if (settings.backup().hasTarget()) {
                BackedUpMark.createIfMissing(journal.disk());
            }
            if (Files.exists(DataDirectory.FOUNDS_GROUP.in(data))) {
                Replica.discardUnfinishedFounding(config);
            }
            this.replica = startReplica();
        } catch (IOException | RuntimeException e) {
            journal.close();
            throw e instanceof RuntimeException unchecked
                    ? unchecked
                    : new PoolException("Cannot start the cluster node: " + e, e);
        }
        takeovers.start();
    }

    private Replica startReplica() {
        Map<String, String> moneySettings = MoneySettings.of(settings);
        Replica started = Replica.isMember(config)
                ? Replica.start(config, journal)
                : Files.exists(DataDirectory.FOUNDS_GROUP.in(data))
                        ? Replica.found(config, journal)
                        : Replica.join(config, journal);
        started.leaveNotes(() -> BlockNotes.pending(data));
        started.compareSettings(moneySettings);
        started.reportPorts(settings.listenAddresses().values().stream()
                .map(InetSocketAddress::getPort)
                .toList());
        return started;
    }

    private static ReplicaConfig configOf(PoolSettings settings, Path data) {
        ReplicaSettings node = Objects.requireNonNull(settings.replica());
        boolean isFounder = Files.exists(DataDirectory.FOUNDS_GROUP.in(data));
        return ClusterKey.ofActiveNode(data).config(node.name(), (isFounder ? node.asFounder() : node).roster(), data);
    }

    /**
     * Starts as a follower. A host that is not a cluster node yet joins first, which takes as long as copying the
     * cluster's journal; it retries while the other nodes do not respond.
     *
     * @return null if a stop signal arrived before this host had joined
     * @throws io.otedama.error.ConfigurationException if this host has no cluster key, or the replication libraries are
     *     missing
     * @throws PoolException if the journal, the port or a file cannot be used
     */
    public static @Nullable ClusterNode open(
            PoolSettings settings, LeaderChecks checks, CommandOutput output, StopSignal stop)
            throws InterruptedException {
        ReplicaSettings replicaSettings = Objects.requireNonNull(settings.replica());
        Path data = Objects.requireNonNull(settings.data());
        DataDirectory.requireNoFileInTheWay(data);
        DataDirectory.requireNoUnfinishedRestore(data);
        ReplicaEngine.require();
        if (settings.regions() != null) {
            var unusedConfig =
                    settings.regions().open(settings); // Fail now rather than when this node has to take over.
        }
        Takeover.resume(settings).ifPresent(report -> output.printResult(report.line()));
        ReplicaConfig config = configOf(settings, data);
        if (Files.exists(DataDirectory.FOUNDS_GROUP.in(data)) || Replica.isMember(config)) {
            return new ClusterNode(settings, checks, data, config, output, stop);
        }
        output.printResult("replica: " + replicaSettings.name() + " joins");
        while (true) {
            try (ThreadBreak interrupter = new ThreadBreak()) {
                var unused = stop.requested().thenRun(interrupter);
                Replica.copyJournal(config, DataDirectory.JOURNAL.in(data), sequence -> {});
                return new ClusterNode(settings, checks, data, config, output, stop);
            } catch (PoolException e) {
                // Once the directory exists, a failure can only be caused by the other nodes, so it is retried.
                boolean hasStartedJoining = Files.exists(config.directory());
                if (!hasStartedJoining && !stop.isRequested()) {
                    throw e;
                }
                if (stop.isRequestedWithin(JOIN_RETRY_DELAY)) {
                    return null;
                }
                LOG.info("This node has not joined the cluster yet; retrying: {}", e.getMessage());
            }
        }
    }

    /**
     * Waits until this node is the leader.
     *
     * @return a pool that has not been started; null if a stop signal arrived first
     */
    public @Nullable PoolAssembly awaitLeadership(FollowerHooks hooks) {
        output.printResult("replica: " + name + " follows");
        ReplicatedJournal leaderJournal = null;
        while (leaderJournal == null) {
            if (nextOrder.isCancelled()) {
                nextOrder = new CompletableFuture<>();
            }
            leaderJournal = follow(hooks);
            if (!nextOrder.cancel(false)) {
                Order order = nextOrder.join();
                if (leaderJournal == null && !stop.isRequested()) {
                    commit(order);
                }
                order.result.cancel(false);
                nextOrder = cancelled();
            } else if (leaderJournal == null) {
                return null;
            }
        }
        requireNotFenced();
        finishFounding();
        newHandover().awaitSharedPorts(() -> stop.isRequested() || !isLeader());
        output.printResult("replica: " + name + " leads");
        CompletableFuture<String> ended = leaderJournal.ended();
        PoolAssembly assembly =
                PoolAssembly.of(settings, leaderJournal, null, () -> !ended.isDone() && !replica.hasReadyFollower());
        newHandover().watch(assembly.pool(), ended);
        assembly.pool().addHealth(replica::health);
        leaderJournal.onNote(note -> BlockNotes.recover(assembly.pool(), note));
        return assembly;
    }

    private LeaderHandover newHandover() {
        return new LeaderHandover(replica, checks, OutageLimits.of(settings));
    }

    /** Returns null if a stop signal or a takeover has ended the wait. */
    private @Nullable ReplicatedJournal follow(FollowerHooks hooks) {
        try (FollowerServices followerServices = new FollowerServices(settings, data, journal, replica, hooks);
                FollowerReadiness readiness = new FollowerReadiness(settings, data, journal, replica, checks)) {
            followerServices.start(output);
            readiness.start();
            ReplicatedJournal leaderJournal;
            // Interrupt only the wait, so that the HTTP server and the store open and close cleanly.
            try (ThreadBreak interrupter = new ThreadBreak()) {
                var unused = stop.requested().thenRun(interrupter);
                var unusedOrder = nextOrder.thenRun(interrupter);
                leaderJournal = replica.awaitLeadership();
                // A pool that can mine at its upstreams starts at once, and hands over later.
                // A handover that is reported as failed may still have ended this leadership.
                while (!settings.upstreams().canStartWithoutNodes()
                        && (newHandover().declineElection(readiness::lacksDaemon)
                                || leaderJournal.ended().isDone())) {
                    leaderJournal = replica.awaitLeadership();
                }
            }
            // The gateway saves them when it closes, and the next one uses them while the pool starts.
            followerServices.readCredentials();
            return leaderJournal;
        } catch (InterruptedException e) {
            return null;
        } catch (MemberRemovedException e) {
            throw ClusterKey.markRemoved(data);
        }
    }

    /** Runs on the inbox's thread, so that this node keeps following during the checks. */
    private Takeover.Report onTakeoverRequest(boolean isFenced, boolean isForced) {
        Order order = new Order(new Takeover(settings, journal, isFenced), new CompletableFuture<>());
        order.takeover.check(config, isForced ? height -> {} : checks::requireServices);
        if (!nextOrder.complete(order)) {
            order.result.cancel(false);
        }
        try {
            return order.result.join();
        } catch (CancellationException e) {
            throw new PoolException("this node has been elected or stopped meanwhile, and nothing was changed", e);
        } catch (CompletionException e) {
            throw e.getCause() instanceof PoolException known ? known : e;
        }
    }

    private void commit(Order order) {
        try {
            replica.close();
            Takeover.Report report = order.takeover.commit();
            output.printResult(report.line());
            config = configOf(settings, data);
            replica = startReplica();
            order.result.complete(report);
        } catch (RuntimeException e) {
            order.result.completeExceptionally(e);
            throw e;
        }
    }

    private static CompletableFuture<Order> cancelled() {
        return CompletableFuture.failedFuture(new CancellationException());
    }

    /** The backup would stop this pool too, but only after it had accepted shares that nobody will credit. */
    private void requireNotFenced() {
        if (backedUp.isPresent() && BackupFence.lacks(journal, backedUp.get())) {
            throw new ConfigurationException(
                    "data",
                    data + " is out of date, or is another pool's: its cluster lacks record "
                            + backedUp.get().sequence() + " of the backup in "
                            + settings.backup().location(),
                    OutOfDate.remedy(data));
        }
    }

    /** Until its first election, only the marker says that a founder needs no other node's vote. */
    private void finishFounding() {
        try {
            Files.deleteIfExists(DataDirectory.FOUNDS_GROUP.in(data));
        } catch (IOException e) {
            throw new PoolException("Cannot start the cluster node: " + e, e);
        }
    }

    /** The health of this node while it runs no pool. Thread-safe. */
    public PoolHealth health() {
        return new FollowerStatus(replica, problemTimes, null).health();
    }

    /** Whether this node is still the leader. */
    public boolean isLeader() {
        return replica.role() == Role.LEADS;
    }

    /** Stops this node. The other cluster nodes keep running. */
    @Override
    public void close() {
        if (!nextOrder.cancel(false)) {
            nextOrder.join().result.cancel(false);
        }
        takeovers.close();
        try {
            replica.close();
        } finally {
            journal.close();
        }
    }
}
