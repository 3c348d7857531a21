package io.otedama.storage.replica;

import io.otedama.error.JournalException;
import io.otedama.error.PoolException;
import io.otedama.spi.BootRecord;
import io.otedama.spi.ComponentHealth;
import io.otedama.storage.journal.FileJournal;
import io.otedama.storage.replica.Membership.Role;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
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
public final class Replica implements AutoCloseable {
    private static final long PAUSE_MS = 100;
    private static final String OTHER_LEADS = "this node has lost the Raft leadership";

    private final FileJournal journal;
    private final ReplicaServer server;
    private final CompletableFuture<PoolException> ended;
    private volatile @Nullable ReplicatedJournal leading; // written under the lock of this

    private boolean closed;

    /**
     * @param bootFormat newest format of a BOOT that this version reads
     */
    Replica(ReplicaConfig config, FileJournal journal, ReplicaServer.Start start, int bootFormat) {
        this.journal = journal;
        this.server = new ReplicaServer(config, journal, new LeadershipEvents(), start, bootFormat);
        this.ended = server.ended();
    }

    /** Whether this node is in the cluster already, which has to {@link #start}; false for a new one, or one whose disk was emptied. */
    public static boolean isMember(ReplicaConfig config) {
        return new ReplicaDirectory(config).isMember();
    }

    /**
     * Founds a cluster: every node of the configuration is founded once, all with equal journals. With one node this may be the journal of
     * a pool that was alone until now.
     *
     * @throws PoolException when this one is in the cluster already, or its port is taken
     */
    public static Replica found(ReplicaConfig config, FileJournal journal) {
        return new Replica(config, journal, ReplicaServer.Start.FOUND, BootRecord.newestFormat());
    }

    /**
     * Brings the cluster's journal to a node that is to {@link #join}, before it is opened there. May be interrupted or killed, and called
     * again.
     *
     * @param directory for the journal, empty at the first time
     * @param progress is told up to which record it is done
     * @throws PoolException when another journal is there, or no node gives this one
     */
    public static void copyJournal(ReplicaConfig config, Path directory, LongConsumer progress) {
        new ReplicaDirectory(config).copyJournal(directory, progress);
    }

    /**
     * Adds this node to a running cluster: a new one, or one whose disk was emptied. Returns when it lacks at most 1,000
     * of their entries; killed before, it has to join again.
     *
     * @param journal as {@link #copyJournal} has left it; what came since then is copied here
     * @throws PoolException when this one is in the cluster already, or the others do not agree
     */
    public static Replica join(ReplicaConfig config, FileJournal journal) {
        return new Replica(config, journal, ReplicaServer.Start.JOIN, BootRecord.newestFormat());
    }

    /**
     * Restarts a node that is already in the cluster.
     *
     * @param journal which nobody else writes
     * @throws PoolException when it is none: an emptied node could help to elect one that lacks acknowledged shares
     */
    public static Replica start(ReplicaConfig config, FileJournal journal) {
        return new Replica(config, journal, ReplicaServer.Start.GO_ON, BootRecord.newestFormat());
    }

    /**
     * Waits until this node leads. A pool that led before has to be closed by then.
     *
     * @return for one pool, which has everything that was acknowledged by earlier ones
     * @throws MemberRemovedException when the others have taken this node out
     * @throws PoolException when this is closed, is an older version than the others, or has records that they have lost
     */
    public ReplicatedJournal awaitLeadership() throws InterruptedException {
        while (true) {
            synchronized (this) {
                while (!closed && !server.leads()) {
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
                ReplicatedJournal begun = new ReplicatedJournal(
                        journal, server::agree, ThreadLocalRandom.current().nextLong(), server.bootFormat());
                synchronized (this) {
                    leading = begun;
                }
                if (!server.leads()) { // it ended before this could be told
                    endLeadership(OTHER_LEADS);
                }
                return begun;
            } catch (JournalException e) {
                synchronized (this) {
                    wait(PAUSE_MS); // another one leads by now, or will
                }
            }
        }
    }

    private synchronized void endLeadership(String why) {
        if (leading != null) {
            leading.end(why);
            leading = null;
        }
        notifyAll();
    }

    /**
     * What a pool that ran here has left for the next one, such as a block that no other node has heard of. Each node that begins to lead
     * is told, also again: its pool reads it by {@link ReplicatedJournal#onNote}.
     *
     * @param notes texts, up to 1 MB each; asked while another node leads
     */
    public void leaveNotes(Supplier<List<String>> notes) {
        server.leaveNotes(notes);
    }

    /**
     * Settings that have to be the same on all nodes. Where those of a node differ from the leader's, both say so in log and health.
     *
     * @param settings by key, without secrets; empty for one that is not set. A key that only one of the two has is not compared
     */
    public void compareSettings(Map<String, String> settings) {
        server.group().compareSettings(settings);
    }

    /**
     * Tells log, health and the leader that no pool could start on this node.
     *
     * @param why without secrets; empty once one could
     */
    public void cannotLead(String why) {
        server.group().cannotLead(why);
    }

    /** {@link Role#FOLLOWS} when another node leads, {@link Role#WAITS} when none does. */
    public Role role() {
        return server.role();
    }

    /** Whether this node keeps up, and who leads; on the leader with a part for each node. */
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

    private final class LeadershipEvents implements JournalStateMachine.Leadership {
        @Override
        public void begins() {
            synchronized (Replica.this) {
                Replica.this.notifyAll();
            }
        }

        @Override
        public void ends() {
            endLeadership(OTHER_LEADS);
        }

        @Override
        public CompletableFuture<?> note(String text) {
            ReplicatedJournal now = leading;
            return now == null
                    ? CompletableFuture.failedFuture(new JournalException("this node is not the leader"))
                    : now.readNote(text);
        }
    }
}
