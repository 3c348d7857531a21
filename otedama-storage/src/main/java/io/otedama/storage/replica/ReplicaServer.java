package io.otedama.storage.replica;

import io.otedama.error.JournalException;
import io.otedama.error.PoolException;
import io.otedama.internal.HostPorts;
import io.otedama.internal.SafeClose;
import io.otedama.internal.Threads;
import io.otedama.internal.WholeFile;
import io.otedama.spi.ComponentHealth;
import io.otedama.storage.journal.FileJournal;
import io.otedama.storage.replica.ClusterProblem.Case;
import io.otedama.storage.replica.Membership.Role;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage.StartupOption;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The Raft endpoint of this cluster node: replicates the journal to the other nodes over mutual TLS. It checks itself
 * once a second. If Ratis has shut down permanently, after a full Raft log disk or a long pause of the host, it starts
 * a new Ratis server; if the journal is not writable, it transfers leadership to another node.
 */
final class ReplicaServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaServer.class);

    /** The commit timeout. A leader without a quorum steps down long before it expires. */
    private static final long AGREE_S = 60;

    private static final long HAND_OVER_MS = 3_000;
    private static final long LOOK_MS = 1_000;

    /**
     * The number of checks between reconnection attempts. A newly started node needs several seconds to accept a
     * connection.
     */
    private static final int LOOKS_TO_CONNECT = 3;

    private static final long CLOSE_MS = 10_000;

    /** The free space required to restart the Raft server, whose log grows in 16 MB steps. */
    private static final long ROOM_BYTES = 32 << 20;

    private final ReplicaConfig config;
    private final ReplicaDirectory files;
    private final ClusterHealth health;
    private final @Nullable FileJournal journal;
    private final JournalStateMachine.Leadership leadership;
    private final RaftGroupId group;
    private final ClientId client = ClientId.randomId();
    private final AtomicLong calls = new AtomicLong();
    private final ScheduledExecutorService watch = Threads.scheduler("otedama-replica-watch");
    private volatile Life life;
    private final ReplicaFormats formats;
    private final LeaderReport report;
    private volatile boolean closed;

    /** Completes with the reason when this node permanently stops replicating. */
    private final CompletableFuture<Case> end = new CompletableFuture<>();

    private int nextToLead;
    private int looksWithoutLeader;

    /** One Ratis server instance and its state machine; replaced after a failure. */
    private record Life(RaftServer server, JournalStateMachine machine) {}

    /** How a cluster node starts. */
    enum Start {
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
            JournalStateMachine.Leadership leadership,
            Start start,
            int bootFormat) {
        this.config = config;
        this.journal = journal;
        this.leadership = leadership;
        this.group = RaftGroupId.valueOf(config.group());
        this.files = new ReplicaDirectory(config);
        this.health = new ClusterHealth(config.self());
        this.formats = new ReplicaFormats(files.formats(), config.self(), bootFormat);
        files.requireBegin(journal, start);
        report = new LeaderReport(config, formats, journal, this);
        try {
            requireFreePort(); // Fails early, before a join removes this node from the cluster.
            WholeFile.makeDirectory(config.directory());
            this.life = switch (start) {
                case FOUND -> begin(start);
                case GO_ON -> goOn();
                case JOIN -> join();
            };
        } catch (IOException e) {
            watch.shutdownNow();
            throw new PoolException("cluster node " + config.self() + " failed to start: " + e.getMessage(), e);
        }
        var unused = watch.scheduleWithFixedDelay(this::look, LOOK_MS, LOOK_MS, TimeUnit.MILLISECONDS);
        report.start();
    }

    /** Returns this node's current status report. */
    ReplicaReport report() {
        return life.machine().report();
    }

    /** Permanently stops replication on this node, asynchronously. */
    void endSoon(Case why) {
        watch.execute(() -> followNoMore(why));
    }

    private Life begin(Start start) throws IOException {
        JournalStateMachine machine =
                new JournalStateMachine(config, journal, files.mark(), formats, leadership, health);
        machine.completeJournal();
        requireFreePort();
        RaftServer server = RaftServer.newBuilder()
                .setServerId(RaftPeerId.valueOf(config.self()))
                .setGroup(RaftGroup.valueOf(group, start == Start.JOIN ? List.of() : RaftPeers.configured(config)))
                .setStateMachine(machine)
                .setOption(start == Start.GO_ON ? StartupOption.RECOVER : StartupOption.FORMAT)
                .setProperties(RaftSettings.forServer(config))
                .setParameters(RaftSettings.tls(config))
                .build();
        server.start();
        return new Life(server, machine);
    }

    /** Checks the port in advance, because Ratis exits the process if it cannot bind. */
    private void requireFreePort() throws IOException {
        ReplicaConfig.Member own = config.own();
        try {
            HostPorts.requireFree(new InetSocketAddress(own.host(), own.port()));
        } catch (IOException e) {
            String remedy = "; stop the program that uses it, or configure a free port on an address of this host";
            throw new IOException(own.address() + " cannot be bound: " + e.getMessage() + remedy, e);
        }
    }

    private Life goOn() throws IOException {
        if (files.hasVote()) {
            RaftLogRecovery.recover(files.segments());
            return begin(Start.GO_ON);
        }
        LOG.warn("Cluster node {} has lost its Raft log or vote and is rejoining the cluster", config.self());
        return join();
    }

    /**
     * Joins the cluster with an empty Raft state. The node is removed first, so that the others do not rely on data
     * from its previous disk. It starts without peers, and so does not vote until the cluster has accepted it.
     */
    private Life join() throws IOException {
        Membership membership = new Membership(config);
        membership.removeSelf();
        files.beginJoin();
        Life joining = begin(Start.JOIN);
        try {
            membership.addSelf();
        } catch (PoolException e) {
            end(joining);
            throw e;
        }
        files.endJoin();
        if (config.own().kind()
                == ReplicaConfig.Kind
                        .OBSERVER) { // Restarts the server, which started as a voter and would otherwise request votes.
            end(joining);
            return begin(Start.GO_ON);
        }
        return joining;
    }

    private void look() {
        try {
            if (end.isDone()) {
                return;
            }
            String failure = failure();
            String unknown = life.machine().unknown();
            if (!unknown.isEmpty()) {
                followNoMore(ClusterProblem.OLDER.with(unknown));
            } else if (!failure.isEmpty()) {
                renew(failure);
            } else {
                lookAtGroup();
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
        return RaftPeers.current(life.server().getDivision(group).getRaftConf());
    }

    private boolean isListed() throws IOException {
        return members().stream()
                .anyMatch(peer -> peer.getId().equals(life.server().getId()));
    }

    /** Queries the other nodes and, if they have removed this node, stops replicating and returns true. */
    private boolean isRemoved() throws IOException {
        if (!new Membership(config).isWithoutSelf()) {
            return false;
        }
        files.leave();
        followNoMore(ClusterProblem.REMOVED.with("node " + config.self() + " was removed from the cluster"));
        return true;
    }

    private void followNoMore(Case why) {
        LOG.error("Cluster node {} has stopped replicating: {}", config.self(), why.sentence());
        end.complete(why);
        SafeClose.close(() -> end(life));
        leadership.ends();
    }

    /**
     * Returns a future that completes when this node permanently stops replicating, with the exception that should end
     * the process.
     */
    CompletableFuture<PoolException> ended() {
        return end.thenApply(why -> why.trouble() == ClusterProblem.REMOVED
                ? new MemberRemovedException(why.sentence())
                : new PoolException(why.sentence()));
    }

    /** Returns the newest BOOT record format that all nodes can read. */
    int bootFormat() {
        try {
            return formats.common(members().stream()
                    .map(RaftPeers::toMember)
                    .filter(member -> !member.isWitness())
                    .map(ReplicaConfig.Member::name)
                    .toList());
        } catch (IOException e) {
            throw new JournalException("this node is not the leader: " + e.getMessage(), e);
        }
    }

    private void lookAtGroup() throws IOException {
        health.look(division(), life.machine().trouble());
        if (life.machine().isStuck() && info().isLeader()) {
            handOver();
        }
        looksWithoutLeader = info().getLeaderId() == null ? looksWithoutLeader + 1 : 0;
        // An earlier check may have missed the removal because there was no leader then.
        if (looksWithoutLeader > 0 && !isListed() && isRemoved()) {
            return;
        }
        if (looksWithoutLeader % LOOKS_TO_CONNECT == 1) {
            connectAnew();
        }
    }

    /** Returns why the Ratis server has failed, or an empty string if it has not. */
    private String failure() {
        String failure = life.machine().failure();
        return failure.isEmpty() && !isAlive() ? "the Raft server has stopped" : failure;
    }

    private boolean isAlive() {
        try {
            return !life.server().getLifeCycleState().isClosingOrClosed() && info().isAlive();
        } catch (PoolException e) {
            return false;
        }
    }

    private void renew(String why) throws IOException {
        if (Files.getFileStore(config.directory()).getUsableSpace() < ROOM_BYTES) {
            return;
        }
        LOG.warn("Restarting cluster node {}: {}", config.self(), why);
        end(life);
        leadership.ends();
        if (isRemoved()) {
            return;
        }
        synchronized (this) {
            if (!closed) {
                life = goOn();
            }
        }
    }

    /**
     * Resets the connections to the other nodes. Otherwise a connection to a node that was unreachable is retried only
     * after up to two minutes, and elections fail until then.
     */
    private void connectAnew() throws IOException {
        for (RaftPeer other : others()) {
            life.server()
                    .getServerRpc()
                    .handleException(other.getId(), new IOException("the cluster has no leader"), true);
        }
    }

    private List<RaftPeer> others() throws IOException {
        return members().stream()
                .filter(peer -> !peer.getId().equals(life.server().getId()))
                .toList();
    }

    /**
     * Transfers leadership to the other full nodes in turn, since this node does not know which of them have free disk
     * space.
     */
    private void handOver() throws IOException {
        List<RaftPeer> machines = others().stream()
                .filter(peer -> RaftPeers.toMember(peer).kind() == ReplicaConfig.Kind.MACHINE)
                .toList();
        if (machines.isEmpty()) {
            return;
        }
        RaftPeer next = machines.get(nextToLead++ % machines.size());
        LOG.warn("The journal of {} is not writable; transferring leadership to {}", config.self(), next.getId());
        var unused = life.server()
                .transferLeadership(new TransferLeadershipRequest(
                        client, life.server().getId(), group, calls.incrementAndGet(), next.getId(), HAND_OVER_MS));
    }

    private static void end(Life life) throws IOException {
        life.machine().stopWaiting();
        life.server().close();
    }

    /** Returns whether this node is the leader and has applied all previously committed entries. */
    boolean leads() {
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
            return life.server().getDivision(group);
        } catch (IOException e) {
            throw new PoolException("the cluster node is no longer running: " + e.getMessage(), e);
        }
    }

    /**
     * Commits an entry through Raft.
     *
     * @throws JournalException if the commit failed or its outcome is unknown
     */
    void agree(ByteBuffer entry) {
        RaftServer server = life.server();
        RaftClientRequest request = RaftClientRequest.newBuilder()
                .setClientId(client)
                .setServerId(server.getId())
                .setGroupId(group)
                .setCallId(calls.incrementAndGet())
                .setMessage(Message.valueOf(ByteString.copyFrom(entry)))
                .setType(RaftClientRequest.writeRequestType())
                .build();
        try {
            RaftClientReply reply = server.submitClientRequestAsync(request).get(AGREE_S, TimeUnit.SECONDS);
            if (!reply.isSuccess()) {
                throw new JournalException("the cluster did not commit the entry: " + reply.getException());
            }
        } catch (IOException | ExecutionException | TimeoutException e) {
            throw new JournalException("the cluster did not commit the entry: " + e, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new JournalException("interrupted while waiting for the cluster to commit", e);
        }
    }

    /** Returns the cluster health tracker, which holds the reports exchanged with the other nodes. */
    ClusterHealth group() {
        return health;
    }

    /** Returns this node's role, which is never {@link Role#AWAY}. */
    Role role() {
        return end.isDone() || !isAlive() ? Role.WAITS : ClusterHealth.role(division());
    }

    /**
     * Reports whether this node is up to date, and which node is the leader. On the leader, the result has a component
     * for each node.
     */
    ComponentHealth health() {
        if (end.isDone()) {
            return end.join().of(ClusterHealth.NAME);
        }
        String failure = failure();
        return failure.isEmpty()
                ? health.of(division(), life.machine().trouble())
                : ClusterProblem.FAILED.with(failure).of(ClusterHealth.NAME);
    }

    /** Stops the Raft server. The journal stays open. */
    @Override
    public void close() {
        if (closed) {
            return;
        }
        closed = true;
        report.close();
        Threads.end(watch, CLOSE_MS);
        try {
            synchronized (this) {
                end(life);
            }
        } catch (IOException e) {
            throw new PoolException("the cluster node could not be closed: " + e.getMessage(), e);
        }
    }
}
