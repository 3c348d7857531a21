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

    /** A leader without a quorum steps down long before. */
    private static final long AGREE_S = 60;

    private static final long HAND_OVER_MS = 3_000;
    private static final long LOOK_MS = 1_000;

    /** A new connection gets some seconds, as a node that was just started needs them. */
    private static final int LOOKS_TO_CONNECT = 3;

    private static final long CLOSE_MS = 10_000;

    /** Below this no log is begun again: it takes 16 MB at a time. */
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

    /** Why this node follows no more. */
    private final CompletableFuture<Case> end = new CompletableFuture<>();

    private int nextToLead;
    private int looksWithoutLeader;

    /** One Ratis server instance and its state machine; replaced after a failure. */
    private record Life(RaftServer server, JournalStateMachine machine) {}

    /** How a cluster node starts. */
    enum Start {
        /** With a new cluster. */
        FOUND,
        /** As a node that is already in the cluster. */
        GO_ON,
        /** As one that the others have to accept first. */
        JOIN
    }

    /**
     * @param journal null on a witness
     * @param bootFormat newest format of a BOOT that this version reads
     * @throws PoolException when it does not start, or is not what {@code start} says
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
            requireFreePort(); // before a join takes this node out of the cluster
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

    /** How this node is now. */
    ReplicaReport report() {
        return life.machine().report();
    }

    /** This node can follow no more. */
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

    /** Ratis ends the process when it cannot listen. */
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
     * The others must not count on what a former disk of this node had: they remove it before they hear of it again. It begins without
     * nodes, and so votes for nobody until they have accepted it.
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
                == ReplicaConfig.Kind.OBSERVER) { // it has begun as one with a vote, and would ask for others'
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

    /** As {@link Replica#leaveNotes}. */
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

    /** Asks the others; true when it was found out now. */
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

    /** Completes when this node follows no more, with what its process is to end with. */
    CompletableFuture<PoolException> ended() {
        return end.thenApply(why -> why.trouble() == ClusterProblem.REMOVED
                ? new MemberRemovedException(why.sentence())
                : new PoolException(why.sentence()));
    }

    /** The newest format of a BOOT that all nodes read. */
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
        if (looksWithoutLeader > 0 && !isListed() && isRemoved()) { // nobody led when it was asked first
            return;
        }
        if (looksWithoutLeader % LOOKS_TO_CONNECT == 1) {
            connectAnew();
        }
    }

    /** Why Ratis has given up; empty when it has not. */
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

    /** A connection to a node that was unreachable is tried again after up to two minutes only, and elections fail until then. */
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

    /** To one node after the other: which ones have room is not known here. */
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

    /** Whether this node leads and has applied all that was committed before. */
    boolean leads() {
        try {
            return info().isLeaderReady();
        } catch (PoolException e) {
            return false; // it begins again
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
     * @throws JournalException when it is not certain that they did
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

    /** What is told to the others, and what they tell. */
    ClusterHealth group() {
        return health;
    }

    /** Never {@link Role#AWAY}. */
    Role role() {
        return end.isDone() || !isAlive() ? Role.WAITS : ClusterHealth.role(division());
    }

    /** Whether this node keeps up, and who leads; on the leader with a part for each node. */
    ComponentHealth health() {
        if (end.isDone()) {
            return end.join().of(ClusterHealth.NAME);
        }
        String failure = failure();
        return failure.isEmpty()
                ? health.of(division(), life.machine().trouble())
                : ClusterProblem.FAILED.with(failure).of(ClusterHealth.NAME);
    }

    /** The journal stays open. */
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
