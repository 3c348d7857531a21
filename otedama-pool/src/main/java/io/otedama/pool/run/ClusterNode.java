package io.otedama.pool.run;

import io.otedama.PoolHealth;
import io.otedama.error.PoolException;
import io.otedama.pool.console.CommandOutput;
import io.otedama.pool.console.StopSignal;
import io.otedama.pool.console.ThreadBreak;
import io.otedama.pool.replica.ClusterKey;
import io.otedama.pool.replica.ReplicaEngine;
import io.otedama.pool.request.RequestInbox;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.pool.settings.PoolSettings;
import io.otedama.pool.settings.ReplicaSettings;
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
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node of a high-availability cluster. Each time it becomes the leader it assembles a pool, which the caller must
 * close when the leadership ends. Not thread-safe, except for {@link #health}.
 */
public final class ClusterNode implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterNode.class);
    private static final Duration JOIN_RETRY_DELAY = Duration.ofSeconds(1);

    private final PoolSettings settings;
    private final String name;
    private final CommandOutput output;
    private final StopSignal stop;
    private final FileJournal journal;
    private final Replica replica;
    private final Path data;
    private final ProblemTimes problemTimes = new ProblemTimes();

    private ClusterNode(PoolSettings settings, Path data, ReplicaConfig config, CommandOutput output, StopSignal stop) {
        this.settings = settings;
        this.data = data;
        this.name = config.self();
        this.output = output;
        this.stop = stop;
        // The Raft log makes each batch durable, so an fsync of the journal would only delay the response.
        this.journal = PoolAssembly.openJournal(settings, data, Durability.OPERATING_SYSTEM);
        Replica started = null;
        try {
            RequestInbox.deleteStale(data); // This node may have been the leader when it was killed.
            if (settings.backup().hasTarget()) {
                BackedUpMark.createIfMissing(journal.disk());
            }
            Path founderMarker = DataDirectory.FOUNDS_GROUP.in(data);
            started = Replica.isMember(config)
                    ? Replica.start(config, journal)
                    : Files.exists(founderMarker) ? Replica.found(config, journal) : Replica.join(config, journal);
            this.replica = started;
            replica.leaveNotes(() -> BlockNotes.pending(data));
            replica.compareSettings(MoneySettings.of(settings));
            Files.deleteIfExists(founderMarker);
        } catch (IOException | RuntimeException e) {
            if (started != null) {
                started.close();
            }
            journal.close();
            throw e instanceof RuntimeException unchecked
                    ? unchecked
                    : new PoolException("Cannot start the cluster node: " + e, e);
        }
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
    public static @Nullable ClusterNode open(PoolSettings settings, CommandOutput output, StopSignal stop)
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
        boolean isFounder = Files.exists(DataDirectory.FOUNDS_GROUP.in(data));
        ReplicaConfig config = ClusterKey.ofActiveNode(data)
                .config(
                        replicaSettings.name(),
                        (isFounder ? replicaSettings.asFounder() : replicaSettings).roster(),
                        data);
        if (isFounder || Replica.isMember(config)) {
            return new ClusterNode(settings, data, config, output, stop);
        }
        output.printResult("replica: " + replicaSettings.name() + " joins");
        while (true) {
            try (ThreadBreak interrupter = new ThreadBreak()) {
                var unused = stop.requested().thenRun(interrupter);
                Replica.copyJournal(config, DataDirectory.JOURNAL.in(data), sequence -> {});
                return new ClusterNode(settings, data, config, output, stop);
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
     * @param startCheck throws a {@link PoolException} if a pool could not start on this host; run while another node
     *     is the leader
     * @return a pool that has not been started; null if a stop signal arrived first
     */
    public @Nullable PoolAssembly awaitLeadership(Runnable startCheck) {
        output.printResult("replica: " + name + " follows");
        ReplicatedJournal leaderJournal;
        try (FollowerServices followerServices = new FollowerServices(settings, data, journal, replica, startCheck)) {
            followerServices.start(output);
            // Interrupt only the wait, so that the HTTP server and the store open and close cleanly.
            try (ThreadBreak interrupter = new ThreadBreak()) {
                var unused = stop.requested().thenRun(interrupter);
                leaderJournal = replica.awaitLeadership();
            }
            // The gateway saves them when it closes, and the next one uses them while the pool starts.
            followerServices.readCredentials();
        } catch (InterruptedException e) {
            return null;
        } catch (MemberRemovedException e) {
            throw ClusterKey.markRemoved(data);
        }
        output.printResult("replica: " + name + " leads");
        PoolAssembly assembly = PoolAssembly.of(settings, leaderJournal, null);
        replica.cannotLead("");
        assembly.pool().addHealth(replica::health);
        leaderJournal.onNote(note -> BlockNotes.recover(assembly.pool(), note));
        return assembly;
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
        try {
            replica.close();
        } finally {
            journal.close();
        }
    }
}
