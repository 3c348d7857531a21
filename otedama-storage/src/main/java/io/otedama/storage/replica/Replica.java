package io.otedama.storage.replica;

import io.otedama.annotation.Internal;
import io.otedama.error.JournalException;
import io.otedama.error.PoolException;
import io.otedama.spi.BootRecord;
import io.otedama.spi.ComponentHealth;
import io.otedama.storage.journal.FileJournal;
import io.otedama.storage.replica.Membership.Role;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One node of a Raft cluster that replicates the share journal. It follows the leader automatically; once it is elected
 * leader itself, {@link #awaitLeadership} returns the journal on which to run a pool.
 *
 * <pre>{@code
 * while (true) {
 *     ReplicatedJournal journal = replica.awaitLeadership();
 *     Pool pool = … .journal(journal).build();
 *     pool.start();
 *     journal.ended().join();
 *     pool.close();
 * }
 * }</pre>
 *
 * <p>Open the node's journal with {@link io.otedama.storage.journal.Durability#OPERATING_SYSTEM}. Each batch is fsynced
 * in the Raft log of a quorum before it is acknowledged. The node fsyncs its journal once a second, and after a power
 * loss replays the rest from that log, so a stricter mode only adds a second fsync to every commit.
 *
 * <p>{@link #found} starts a cluster of one or more nodes. Further nodes {@link #join} it, as does a node whose disk
 * was wiped. {@link Membership} lists and removes nodes.
 */
@Internal
public final class Replica implements AutoCloseable {
    private static final long RETRY_DELAY_MS = 100;
    private static final String LEADERSHIP_LOST = "this node has lost the Raft leadership";

    private final FileJournal journal;
    private final ReplicaServer server;
    private final CompletableFuture<PoolException> ended;
    private volatile @Nullable ReplicatedJournal leaderJournal; // Written only while holding this object's lock.

    private boolean closed;

    /** @param bootFormat the newest BOOT record format that this version can read */
    Replica(ReplicaConfig config, FileJournal journal, ReplicaServer.StartMode start, int bootFormat) {
        this.journal = journal;
        this.server = new ReplicaServer(config, journal, new LeadershipEvents(), start, bootFormat);
        this.ended = server.ended();
    }

    /**
     * Returns whether this node already belongs to the cluster and must therefore use {@link #start}; false for a new
     * node or one whose disk was wiped.
     */
    public static boolean isMember(ReplicaConfig config) {
        return new ReplicaDirectory(config).isMember();
    }

    /** Deletes the Raft state of a founder that was killed before its first vote, so that it can {@link #found} the cluster again. */
    public static void discardUnfinishedFounding(ReplicaConfig config) throws IOException {
        new ReplicaDirectory(config).discardIfUnused();
    }

    /**
     * Creates (bootstraps) a cluster. Call this once on every node in the configuration, all with identical journals. A
     * single node may use the journal of a previously standalone pool.
     *
     * @throws PoolException if this node already belongs to a cluster, or its port is in use
     */
    public static Replica found(ReplicaConfig config, FileJournal journal) {
        return new Replica(config, journal, ReplicaServer.StartMode.FOUND, BootRecord.newestFormat());
    }

    /**
     * Copies the cluster's journal to a node that is about to {@link #join}, before the journal is opened there. It can
     * be called again after an interrupt or a kill.
     *
     * @param directory the journal directory, which must be empty on the first call
     * @param progress receives the sequence of the last record copied
     * @throws PoolException if the directory contains another journal, or no node provides the cluster's
     */
    public static void copyJournal(ReplicaConfig config, Path directory, LongConsumer progress) {
        new ReplicaDirectory(config).copyJournal(directory, progress);
    }

    /**
     * Adds this node, which is new or has a wiped disk, to a running cluster. Returns once it is at most 1,000 entries
     * behind; if it is killed before that, it must join again.
     *
     * @param journal the journal that {@link #copyJournal} produced; this method fetches any newer records
     * @throws PoolException if this node already belongs to the cluster, or the cluster does not accept it
     */
    public static Replica join(ReplicaConfig config, FileJournal journal) {
        return new Replica(config, journal, ReplicaServer.StartMode.JOIN, BootRecord.newestFormat());
    }

    /**
     * Restarts a node that is already in the cluster.
     *
     * @param journal the node's journal, which must have no other writer
     * @throws PoolException if this node is not in the cluster. A wiped node could otherwise help to elect a leader
     *     that lacks acknowledged shares
     */
    public static Replica start(ReplicaConfig config, FileJournal journal) {
        return new Replica(config, journal, ReplicaServer.StartMode.GO_ON, BootRecord.newestFormat());
    }

    /**
     * Waits until this node is the leader. Any pool from an earlier leadership must be closed first.
     *
     * @return the journal for one pool, containing every record that earlier pools acknowledged
     * @throws MemberRemovedException if this node has been removed from the cluster
     * @throws PoolException if this node is closed, runs an older version than the others, or has records that the
     *     cluster has lost
     */
    public ReplicatedJournal awaitLeadership() throws InterruptedException {
        while (true) {
            synchronized (this) {
                while (!closed && !server.isLeaderReady()) {
                    if (ended.isDone()) {
                        throw ended.join();
                    }
                    wait();
                }
                if (closed) {
                    throw new PoolException("the cluster node is closed");
                }
            }
            try {
                ReplicatedJournal newJournal = new ReplicatedJournal(
                        journal, server::commit, ThreadLocalRandom.current().nextLong(), server.bootFormat());
                synchronized (this) {
                    leaderJournal = newJournal;
                }
                if (!server.isLeaderReady()) { // Leadership was lost before the new journal could be notified.
                    endLeadership(LEADERSHIP_LOST);
                }
                return newJournal;
            } catch (JournalException e) {
                synchronized (this) {
                    wait(RETRY_DELAY_MS); // Another node is, or will soon be, the leader.
                }
            }
        }
    }

    private synchronized void endLeadership(String reason) {
        if (leaderJournal != null) {
            leaderJournal.end(reason);
            leaderJournal = null;
        }
        notifyAll();
    }

    /**
     * Registers the notes that a pool on this node leaves for its successor, such as a block that no other node has
     * received. They are sent to every new leader, possibly more than once, whose pool reads them through
     * {@link ReplicatedJournal#onNote}.
     *
     * @param notes supplies texts of up to 1 MB each; polled while another node is the leader
     */
    public void leaveNotes(Supplier<List<String>> notes) {
        server.leaveNotes(notes);
    }

    /**
     * Registers the settings that must be the same on all nodes. If a node's settings differ from the leader's, both
     * report it in their log and health status.
     *
     * @param settings the values by key, without secrets; an empty value means not set. A key that only one of the two
     *     nodes has is not compared
     */
    public void compareSettings(Map<String, String> settings) {
        server.clusterHealth().compareSettings(settings);
    }

    /**
     * Reports in the log, in the health status and to the leader that a pool failed to start on this node.
     *
     * @param reason the reason, without secrets; empty to clear the problem once a pool has started
     */
    public void cannotLead(String reason) {
        server.clusterHealth().cannotLead(reason);
    }

    /** Registers the result of this node's checks, which the leader receives every second. The source must not block. */
    @Internal
    public void reportReadiness(Supplier<Readiness> source) {
        server.clusterHealth().reportReadiness(source);
    }

    /** Reports to the other nodes which ports this one binds as the leader. */
    @Internal
    public void reportPorts(List<Integer> ports) {
        server.clusterHealth().reportPorts(ports);
    }

    /** Returns whether another node on this host may bind a port as the leader. It may resolve host names. */
    @Internal
    public boolean sharesPort(int port) {
        return server.clusterHealth().sharesPort(server.division(), port);
    }

    /**
     * Returns a voting follower that is up to date and has proved that it can mine; empty unless this node is the leader.
     *
     * @param minHeight the tip height that its daemon must have
     */
    @Internal
    public Optional<String> successor(int minHeight) {
        return server.successor(minHeight);
    }

    /**
     * Transfers the leadership, which ends this node's {@link ReplicatedJournal}.
     *
     * @throws IOException if that node has not become the leader within a few seconds
     */
    @Internal
    public void handOver(String successor) throws IOException {
        server.handOver(successor);
    }

    /**
     * Returns whether this node is the leader, and a follower that could be elected can mine. One that reports no readiness counts
     * unless it has reported {@link #cannotLead}.
     */
    public boolean hasReadyFollower() {
        return server.hasReadyFollower();
    }

    /**
     * Returns this node's role: {@link Role#LEADS} on the leader, {@link Role#FOLLOWS} if another node is the leader,
     * and {@link Role#WAITS} if none is.
     */
    public Role role() {
        return server.role();
    }

    /**
     * Reports whether this node is up to date, and which node is the leader. On the leader, the result has a component
     * for each node.
     */
    public ComponentHealth health() {
        return server.health();
    }

    /** Stops this cluster node. The journal stays open. */
    @Override
    public void close() {
        synchronized (this) {
            closed = true;
            endLeadership("the cluster node is closed");
        }
        server.close();
    }

    private final class LeadershipEvents implements JournalStateMachine.LeadershipListener {
        @Override
        public void onLeadershipAcquired() {
            synchronized (Replica.this) {
                Replica.this.notifyAll();
            }
        }

        @Override
        public void onLeadershipLost() {
            endLeadership(LEADERSHIP_LOST);
        }

        @Override
        public CompletableFuture<?> onNote(String text) {
            ReplicatedJournal current = leaderJournal;
            return current == null
                    ? CompletableFuture.failedFuture(new JournalException("this node is not the leader"))
                    : current.readNote(text);
        }
    }
}
