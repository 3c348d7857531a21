package io.otedama.storage.replica;

import io.otedama.internal.SafeClose;
import io.otedama.internal.Threads;
import io.otedama.storage.journal.FileJournal;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends this node's status to the leader every second and, once, the record formats that it reads and the notes left by
 * the pool that last ran here. It has its own thread, because a response can take seconds.
 */
final class LeaderReport implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderReport.class);
    private static final long LOOK_MS = 1_000;
    private static final long CLOSE_MS = 10_000;

    /**
     * How often a record is requested before giving up. A rejected request cannot be distinguished from a lost
     * connection.
     */
    private static final int MOST_REFUSALS = 5;

    private final ReplicaConfig config;
    private final ReplicaFormats formats;
    private final @Nullable FileJournal journal;
    private final ReplicaServer server;
    private final ScheduledExecutorService thread = Threads.scheduler("otedama-replica-report");
    private volatile Supplier<List<String>> notes = List::of;

    /** The current Raft term, within which the leader does not change. */
    private long term = -1;

    private boolean hasStated;

    /**
     * The last local record from before the current leader could append any, which the leader must also have; 0 once
     * that check is done.
     */
    private long uncompared;

    private int refusals;
    private @Nullable ReplicaClient client;
    private final Set<String> told = new HashSet<>();

    /** @param journal the local journal; null on a witness */
    LeaderReport(ReplicaConfig config, ReplicaFormats formats, @Nullable FileJournal journal, ReplicaServer server) {
        this.journal = journal;
        this.uncompared = journal == null ? 0 : journal.durableSequence();
        this.config = config;
        this.formats = formats;
        this.server = server;
    }

    void start() {
        var unused = thread.scheduleWithFixedDelay(this::look, 0, LOOK_MS, TimeUnit.MILLISECONDS);
    }

    /** Implements {@link Replica#leaveNotes}. */
    void leaveNotes(Supplier<List<String>> left) {
        notes = left;
    }

    private void look() {
        try {
            RaftServer.Division division = server.division();
            RaftPeerId leader = division.getInfo().getLeaderId();
            if (division.getInfo().getCurrentTerm() != term) {
                term = division.getInfo().getCurrentTerm();
                hasStated = false;
                told.clear();
                refusals = 0;
                disconnect();
                if (uncompared == 0 && journal != null) {
                    uncompared = journal.durableSequence();
                }
            }
            if (leader != null) {
                tell(RaftPeers.current(division.getRaftConf()), leader.toString());
            }
        } catch (IOException | RuntimeException e) {
            LOG.debug("Status report of {} has not reached the leader yet", config.self(), e);
            disconnect();
        }
    }

    private void tell(List<RaftPeer> peers, String leader) throws IOException {
        if (client == null) {
            client = new ReplicaClient(config, peers, leader);
        }
        ReplicaClient open = client;
        if (journal != null && !hasStated) {
            formats.write(open.say(BatchEntry.statement(config.self(), formats.own())));
            hasStated = true;
        }
        if (leader.equals(config.self())) {
            uncompared = 0;
            return;
        }
        notes.get().stream().filter(note -> !told.contains(note)).forEach(note -> tellNote(open, leader, note));
        compare(open, leader);
        // Sent last, because a leader that runs an earlier version rejects it.
        ReplicaReport answer = open.exchange(leader, server.report());
        server.group().hearLeader(answer, server.division().getInfo().getLastAppliedIndex());
    }

    /**
     * Checks that the leader has this node's last record, and stops this node if not. The leader has already responded
     * to the format announcement, so it has applied everything committed before.
     */
    private void compare(ReplicaClient open, String leader) throws IOException {
        if (journal == null || uncompared == 0) {
            return;
        }
        try {
            if (open.records(leader, uncompared).entry().lacks(journal, uncompared)) {
                server.endSoon(ClusterProblem.OTHER_JOURNAL.with(leader + " is the leader but lacks record "
                        + uncompared + " of " + config.self() + ", for example after a restore from an older backup"));
            }
            uncompared = 0;
        } catch (IOException | RuntimeException e) {
            LOG.debug("{} did not return record {}: it may be a witness, or have deleted it", leader, uncompared, e);
            uncompared = ++refusals < MOST_REFUSALS ? uncompared : 0;
        }
    }

    private void disconnect() {
        SafeClose.close(client);
        client = null;
    }

    /** Sends one note. If the leader does not accept it, it is resent later and does not block the other notes. */
    private void tellNote(ReplicaClient client, String leader, String note) {
        try {
            var unused = client.ask(leader, new JournalRequest(JournalRequest.Kind.NOTE, 0, note));
            told.add(note);
        } catch (IOException e) {
            LOG.debug("{} has not accepted a note from {} yet", leader, config.self(), e);
        }
    }

    @Override
    public void close() {
        Threads.end(thread, CLOSE_MS);
        disconnect();
    }
}
