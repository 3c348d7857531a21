package io.otedama.storage.replica;

import io.otedama.error.JournalException;
import io.otedama.error.PoolException;
import io.otedama.internal.HostPorts;
import io.otedama.internal.Log;
import io.otedama.internal.SafeClose;
import io.otedama.internal.Threads;
import io.otedama.internal.WholeFile;
import io.otedama.spi.ComponentHealth;
import io.otedama.storage.journal.FileJournal;
import io.otedama.storage.replica.ClusterProblem.Occurrence;
import io.otedama.storage.replica.Membership.Role;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage.StartupOption;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;

/**
 * The Raft endpoint of this cluster node: replicates the journal to the other nodes over mutual TLS. It checks itself
 * once a second. If Ratis has shut down permanently, after a full Raft log disk or a long pause of the host, it starts
 * a new Ratis server; if the journal is not writable, it transfers leadership to another node.
 */
final class ReplicaServer implements AutoCloseable {
    private static final Log LOG = Log.of(ReplicaServer.class);

    /** The commit timeout. A leader without a quorum steps down long before it expires. */
    private static final long COMMIT_TIMEOUT_SECONDS = 60;

    private static final long TRANSFER_TIMEOUT_MS = 3_000;
    private static final long CHECK_INTERVAL_MS = 1_000;

    /**
     * The number of checks between reconnection attempts. A newly started node needs several seconds to accept a
     * connection.
     */
    private static final int CHECKS_PER_RECONNECT = 3;

    private static final long CLOSE_TIMEOUT_MS = 10_000;
    private static final long CLOSE_POLL_MS = 20;

    /** How long a joining node may take to fetch the last Raft entries, after which its join fails. */
    private static final Duration MEMBERSHIP_TIMEOUT = Duration.ofMinutes(2);

    private static final long MEMBERSHIP_POLL_NS = 20_000_000;

    /** A leader commits one entry at a time, so more wait only after timeouts or interrupts. Further commits fail. */
    private static final int MAX_WAITING_COMMITS = 16;

    /** The free space required to restart the Raft server, whose log grows in 16 MB steps. */
    private static final long MIN_FREE_BYTES = 32 << 20;

    private final ReplicaConfig config;
    private final ReplicaDirectory directory;
    private final ClusterHealth health;
    private final @Nullable FileJournal journal;
    private final JournalStateMachine.LeadershipListener leadershipListener;
    private final RaftGroupId group;
    private final ClientId clientId = ClientId.randomId();
    private final AtomicLong callIds = new AtomicLong();
    private final ScheduledExecutorService watchdog = Threads.scheduler("otedama-replica-watch");
    private final ExecutorService submitter = Threads.pool("otedama-replica-submit", 1, MAX_WAITING_COMMITS);
    private volatile ServerInstance instance;
    private final ReplicaFormats formats;
    private final LeaderReport report;
    private volatile boolean closed;

    /** Completes with the reason when this node permanently stops replicating. */
    private final CompletableFuture<Occurrence> stopReason = new CompletableFuture<>();

    private int nextTransferIndex;
    private int checksWithoutLeader;

    /** One Ratis server instance and its state machine; replaced after a failure. */
    private record ServerInstance(RaftServer server, JournalStateMachine stateMachine) {}

    /** How a cluster node starts. */
    enum StartMode {
        /** Bootstraps a new cluster. */
        FOUND,
        /** Resumes as a node that is already in the cluster. */
        GO_ON,
        /** Joins an existing cluster, which must first accept this node. */
        JOIN
    }

    /**
     * @param journal the local journal; null on a witness
     * @param bootFormat the newest BOOT record format that this version can read
     * @throws PoolException if the node fails to start, or its state does not permit the given {@code start} mode
     */
    ReplicaServer(
            ReplicaConfig config,
            @Nullable FileJournal journal,
            JournalStateMachine.LeadershipListener leadershipListener,
            StartMode start,
            int bootFormat) {
        this.config = config;
        this.journal = journal;
        this.leadershipListener = leadershipListener;
        this.group = RaftGroupId.valueOf(config.group());
        this.directory = new ReplicaDirectory(config);
        this.health = new ClusterHealth(config.self());
        this.formats = new ReplicaFormats(directory.formatsFile(), config.self(), bootFormat);
        directory.validateStart(journal, start);
        report = new LeaderReport(config, formats, journal, this);
        try {
            requireFreePort(); // Fails early, before a join removes this node from the cluster.
            WholeFile.makeDirectory(config.directory());
            this.instance = switch (start) {
                case FOUND -> startInstance(start);
                case GO_ON -> resume();
                case JOIN -> join();
            };
        } catch (IOException e) {
            watchdog.shutdownNow();
            throw new PoolException("cluster node " + config.self() + " failed to start: " + e.getMessage(), e);
        }
        var unused = watchdog.scheduleWithFixedDelay(
                this::check, CHECK_INTERVAL_MS, CHECK_INTERVAL_MS, TimeUnit.MILLISECONDS);
        report.start();
    }

    /** Returns this node's current status report. */
    ReplicaReport report() {
        return instance.stateMachine().report();
    }

    /** Permanently stops replication on this node, asynchronously. */
    void stopReplicatingAsync(Occurrence reason) {
        watchdog.execute(() -> stopReplicating(reason));
    }

    private ServerInstance startInstance(StartMode start) throws IOException {
        JournalStateMachine stateMachine =
                new JournalStateMachine(config, journal, directory.markFile(), formats, leadershipListener, health);
        stateMachine.fetchMissingRecords();
        requireFreePort();
        RaftServer server = RaftServer.newBuilder()
                .setServerId(RaftPeerId.valueOf(config.self()))
                .setGroup(RaftGroup.valueOf(group, start == StartMode.JOIN ? List.of() : RaftPeers.configured(config)))
                .setStateMachine(stateMachine)
                .setOption(start == StartMode.GO_ON ? StartupOption.RECOVER : StartupOption.FORMAT)
                .setProperties(RaftSettings.forServer(config))
                .setParameters(RaftSettings.tls(config))
                .build();
        server.start();
        return new ServerInstance(server, stateMachine);
    }

    /** Checks the port in advance, because Ratis exits the process if it cannot bind. */
    private void requireFreePort() throws IOException {
        ReplicaConfig.Member localNode = config.localNode();
        try {
            HostPorts.requireFree(new InetSocketAddress(localNode.host(), localNode.port()));
        } catch (IOException e) {
            String remedy = "; stop the program that uses it, or configure a free port on an address of this host";
            throw new IOException(localNode.address() + " cannot be bound: " + e.getMessage() + remedy, e);
        }
    }

    private ServerInstance resume() throws IOException {
        if (directory.hasVote()) {
            RaftLogRecovery.recover(directory.segmentDirectory());
            return startInstance(StartMode.GO_ON);
        }
        LOG.warn("Cluster node {} has lost its Raft log or vote and is rejoining the cluster", config.self());
        return join();
    }

    /**
     * Joins the cluster with an empty Raft state. The node is removed first, so that the others do not rely on data
     * from its previous disk. It starts without peers, and so does not vote until the cluster has accepted it.
     */
    private ServerInstance join() throws IOException {
        Membership membership = new Membership(config);
        membership.removeSelf();
        directory.startJoin();
        ServerInstance joining = startInstance(StartMode.JOIN);
        boolean isObserver = config.localNode().kind() == ReplicaConfig.Kind.OBSERVER;
        try {
            membership.addSelf();
            if (isObserver) {
                awaitStoredMembership(joining.server().getDivision(group));
            }
        } catch (IOException | PoolException e) {
            stopInstance(joining);
            throw e;
        }
        directory.finishJoin();
        // Restarts the server, which started as a voter and would otherwise request votes.
        if (isObserver) {
            stopInstance(joining);
            return startInstance(StartMode.GO_ON);
        }
        return joining;
    }

    /**
     * The leader confirms a join without waiting for a node that has no vote. If Ratis restarts before its own log lists it, it
     * replicates, but rejects every request and never notices that the leader is lost.
     */
    private static void awaitStoredMembership(RaftServer.Division node) {
        BooleanSupplier isStored = () -> {
            RaftConfiguration membership = node.getRaftConf();
            return RaftPeers.current(membership).stream()
                            .anyMatch(peer -> peer.getId().equals(node.getId()))
                    && node.getRaftLog().getFlushIndex() >= membership.getLogEntryIndex();
        };
        if (!Threads.poll(isStored, MEMBERSHIP_TIMEOUT, MEMBERSHIP_POLL_NS)) {
            throw new PoolException("the leader has accepted this node, but has not sent it the new membership");
        }
    }

    private void check() {
        try {
            if (stopReason.isDone()) {
                return;
            }
            String failure = failure();
            String unsupportedFormat = instance.stateMachine().unsupportedFormat();
            if (!unsupportedFormat.isEmpty()) {
                stopReplicating(ClusterProblem.OLDER.withDetail(unsupportedFormat));
            } else if (!failure.isEmpty()) {
                restart(failure);
            } else {
                checkCluster();
            }
        } catch (IOException | RuntimeException e) {
            LOG.warn(
                    "Cluster node {} failed to restart; retrying until it succeeds: {}", config.self(), e.getMessage());
        }
    }

    /** Implements {@link Replica#leaveNotes}. */
    void leaveNotes(Supplier<List<String>> notes) {
        report.leaveNotes(notes);
    }

    private List<RaftPeer> members() throws IOException {
        return RaftPeers.current(instance.server().getDivision(group).getRaftConf());
    }

    private boolean isListed() throws IOException {
        return members().stream()
                .anyMatch(peer -> peer.getId().equals(instance.server().getId()));
    }

    /** Queries the other nodes and, if they have removed this node, stops replicating and returns true. */
    private boolean stopIfRemoved() throws IOException {
        if (!new Membership(config).isSelfRemoved()) {
            return false;
        }
        directory.markJoinRequired();
        stopReplicating(ClusterProblem.REMOVED.withDetail("node " + config.self() + " was removed from the cluster"));
        return true;
    }

    private void stopReplicating(Occurrence reason) {
        LOG.error("Cluster node {} has stopped replicating: {}", config.self(), reason.message());
        stopReason.complete(reason);
        SafeClose.close(() -> stopInstance(instance));
        leadershipListener.onLeadershipLost();
    }

    /**
     * Returns a future that completes when this node permanently stops replicating, with the exception that should end
     * the process.
     */
    CompletableFuture<PoolException> ended() {
        return stopReason.thenApply(reason -> reason.problem() == ClusterProblem.REMOVED
                ? new MemberRemovedException(reason.message())
                : new PoolException(reason.message()));
    }

    /** Returns the newest BOOT record format that all nodes can read. */
    int bootFormat() {
        try {
            return formats.commonFormat(members().stream()
                    .map(RaftPeers::toMember)
                    .filter(member -> !member.isWitness())
                    .map(ReplicaConfig.Member::name)
                    .toList());
        } catch (IOException e) {
            throw new JournalException("this node is not the leader: " + e.getMessage(), e);
        }
    }

    private void checkCluster() throws IOException {
        health.checkCommits(division());
        health.logChanges(division(), instance.stateMachine().problem());
        if (instance.stateMachine().isWriteFailing() && info().isLeader()) {
            transferLeadership();
        }
        checksWithoutLeader = info().getLeaderId() == null ? checksWithoutLeader + 1 : 0;
        // An earlier check may have missed the removal because there was no leader then.
        if (checksWithoutLeader > 0 && !isListed() && stopIfRemoved()) {
            return;
        }
        if (checksWithoutLeader % CHECKS_PER_RECONNECT == 1) {
            reconnect();
        }
    }

    /** Returns why the Ratis server has failed, or an empty string if it has not. */
    private String failure() {
        String failure = instance.stateMachine().failure();
        return failure.isEmpty() && !isAlive() ? "the Raft server has stopped" : failure;
    }

    private boolean isAlive() {
        try {
            return !instance.server().getLifeCycleState().isClosingOrClosed() && info().isAlive();
        } catch (PoolException e) {
            return false;
        }
    }

    private void restart(String reason) throws IOException {
        if (Files.getFileStore(config.directory()).getUsableSpace() < MIN_FREE_BYTES) {
            return;
        }
        LOG.warn("Restarting cluster node {}: {}", config.self(), reason);
        stopInstance(instance);
        leadershipListener.onLeadershipLost();
        if (stopIfRemoved()) {
            return;
        }
        synchronized (this) {
            if (!closed) {
                instance = resume();
            }
        }
    }

    /**
     * Resets the connections to the other nodes. Otherwise a connection to a node that was unreachable is retried only
     * after up to two minutes, and elections fail until then.
     */
    private void reconnect() throws IOException {
        for (RaftPeer other : otherPeers()) {
            instance.server()
                    .getServerRpc()
                    .handleException(other.getId(), new IOException("the cluster has no leader"), true);
        }
    }

    private List<RaftPeer> otherPeers() throws IOException {
        return members().stream()
                .filter(peer -> !peer.getId().equals(instance.server().getId()))
                .toList();
    }

    /**
     * Transfers leadership to the other full nodes in turn, since this node does not know which of them have free disk
     * space.
     */
    private void transferLeadership() throws IOException {
        List<RaftPeer> fullNodes = otherPeers().stream()
                .filter(peer -> RaftPeers.toMember(peer).kind() == ReplicaConfig.Kind.MACHINE)
                .toList();
        if (fullNodes.isEmpty()) {
            return;
        }
        RaftPeer next = fullNodes.get(nextTransferIndex++ % fullNodes.size());
        LOG.warn("The journal of {} is not writable; transferring leadership to {}", config.self(), next.getId());
        var unused = transferTo(next.getId());
    }

    /** Implements {@link Replica#successor}. */
    Optional<String> successor(int minHeight) {
        return role() == Role.LEADS ? health.successor(division(), minHeight) : Optional.empty();
    }

    /** Implements {@link Replica#handOver}. */
    void handOver(String successor) throws IOException {
        RaftClientReply reply = transferTo(RaftPeerId.valueOf(successor));
        if (!reply.isSuccess()) {
            throw new IOException(String.valueOf(reply.getException()));
        }
    }

    private RaftClientReply transferTo(RaftPeerId next) throws IOException {
        return instance.server()
                .transferLeadership(new TransferLeadershipRequest(
                        clientId,
                        instance.server().getId(),
                        group,
                        callIds.incrementAndGet(),
                        next,
                        TRANSFER_TIMEOUT_MS));
    }

    private void stopInstance(ServerInstance instance) throws IOException {
        instance.stateMachine().stopWaiting();
        instance.server().close();
        // If Ratis is already closing itself, that call returns before the storage directory is unlocked.
        long waitedMs = 0;
        while (waitedMs < CLOSE_TIMEOUT_MS && isClosing(instance.server()) && Threads.sleep(CLOSE_POLL_MS)) {
            waitedMs += CLOSE_POLL_MS;
        }
    }

    private boolean isClosing(RaftServer server) {
        try {
            return server.getDivision(group).getInfo().getLifeCycleState() == LifeCycle.State.CLOSING;
        } catch (IOException e) {
            return false; // It has no division to close.
        }
    }

    /** Returns whether this node is the leader and has applied all previously committed entries. */
    boolean isLeaderReady() {
        try {
            return info().isLeaderReady();
        } catch (PoolException e) {
            return false; // The server is restarting.
        }
    }

    private DivisionInfo info() {
        return division().getInfo();
    }

    RaftServer.Division division() {
        try {
            return instance.server().getDivision(group);
        } catch (IOException e) {
            throw new PoolException("the cluster node is no longer running: " + e.getMessage(), e);
        }
    }

    /**
     * Commits an entry through Raft.
     *
     * @throws JournalException if the commit failed or its outcome is unknown
     */
    void commit(ByteBuffer entry) {
        RaftServer server = instance.server();
        RaftClientRequest request = RaftClientRequest.newBuilder()
                .setClientId(clientId)
                .setServerId(server.getId())
                .setGroupId(group)
                .setCallId(callIds.incrementAndGet())
                .setMessage(Message.valueOf(ByteString.copyFrom(entry)))
                .setType(RaftClientRequest.writeRequestType())
                .build();
        try {
            RaftClientReply reply = CompletableFuture.completedFuture(request)
                    .thenComposeAsync(write -> submit(server, write), submitter)
                    .get(COMMIT_TIMEOUT_SECONDS, TimeUnit.SECONDS);
            if (!reply.isSuccess()) {
                throw new JournalException("the cluster did not commit the entry: " + reply.getException());
            }
        } catch (RejectedExecutionException | ExecutionException | TimeoutException e) {
            throw new JournalException("the cluster did not commit the entry: " + e, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new JournalException("interrupted while waiting for the cluster to commit", e);
        }
    }

    /**
     * Submits to the division, because the server would use Ratis' client executor. A removed leader waits for that
     * executor while it holds the lock that a write needs, which deadlocks.
     */
    private CompletableFuture<RaftClientReply> submit(RaftServer server, RaftClientRequest request) {
        try {
            return ((RaftClientAsynchronousProtocol) server.getDivision(group)).submitClientRequestAsync(request);
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** Returns the cluster health tracker, which holds the reports exchanged with the other nodes. */
    ClusterHealth clusterHealth() {
        return health;
    }

    /** Returns this node's role, which is never {@link Role#AWAY}. */
    Role role() {
        return stopReason.isDone() || !isAlive() ? Role.WAITS : ClusterHealth.role(division());
    }

    /** Implements {@link Replica#hasReadyFollower}. */
    boolean hasReadyFollower() {
        return role() == Role.LEADS && health.hasReadyFollower(division());
    }

    /**
     * Reports whether this node is up to date, and which node is the leader. On the leader, the result has a component
     * for each node.
     */
    ComponentHealth health() {
        if (stopReason.isDone()) {
            return stopReason.join().toHealth(ClusterHealth.NAME);
        }
        String failure = failure();
        return failure.isEmpty()
                ? health.health(division(), instance.stateMachine().problem())
                : ClusterProblem.FAILED.withDetail(failure).toHealth(ClusterHealth.NAME);
    }

    /** Stops the Raft server. The journal stays open. */
    @Override
    public void close() {
        if (closed) {
            return;
        }
        closed = true;
        report.close();
        submitter.shutdown();
        Threads.shutdownOrInterrupt(watchdog, CLOSE_TIMEOUT_MS);
        try {
            synchronized (this) {
                stopInstance(instance);
            }
        } catch (IOException e) {
            throw new PoolException("the cluster node could not be closed: " + e.getMessage(), e);
        }
    }
}
