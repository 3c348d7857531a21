package io.otedama.storage.replica;

import io.otedama.internal.Log;
import io.otedama.internal.SafeClose;
import io.otedama.internal.Threads;
import io.otedama.storage.journal.BackedUpMark;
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

/**
 * Sends this node's status to the leader every second and, once, the record formats that it reads and the notes left by
 * the pool that last ran here. It has its own thread, because a response can take seconds.
 */
final class LeaderReport implements AutoCloseable {
    private static final Log LOG = Log.of(LeaderReport.class);
    private static final long REPORT_INTERVAL_MS = 1_000;
    private static final long CLOSE_TIMEOUT_MS = 10_000;

    /**
     * How often a record is requested before giving up. A rejected request cannot be distinguished from a lost
     * connection.
     */
    private static final int MAX_VERIFY_ATTEMPTS = 5;

    private final ReplicaConfig config;
    private final ReplicaFormats formats;
    private final @Nullable FileJournal journal;
    private final ReplicaServer server;
    private final ScheduledExecutorService scheduler = Threads.scheduler("otedama-replica-report");
    private volatile Supplier<List<String>> notes = List::of;

    /** The current Raft term, within which the leader does not change. */
    private long term = -1;

    private boolean formatAnnounced;

    /**
     * The last local record from before the current leader could append any, which the leader must also have; 0 once
     * that check is done.
     */
    private long unverifiedSequence;

    private int failedVerifications;
    private @Nullable ReplicaClient client;
    private final Set<String> deliveredNotes = new HashSet<>();

    /** @param journal the local journal; null on a witness */
    LeaderReport(ReplicaConfig config, ReplicaFormats formats, @Nullable FileJournal journal, ReplicaServer server) {
        this.journal = journal;
        this.unverifiedSequence = journal == null ? 0 : journal.durableSequence();
        this.config = config;
        this.formats = formats;
        this.server = server;
    }

    void start() {
        var unused = scheduler.scheduleWithFixedDelay(this::tick, 0, REPORT_INTERVAL_MS, TimeUnit.MILLISECONDS);
    }

    /** Implements {@link Replica#leaveNotes}. */
    void leaveNotes(Supplier<List<String>> notes) {
        this.notes = notes;
    }

    private void tick() {
        try {
            RaftServer.Division division = server.division();
            RaftPeerId leader = division.getInfo().getLeaderId();
            if (division.getInfo().getCurrentTerm() != term) {
                term = division.getInfo().getCurrentTerm();
                formatAnnounced = false;
                deliveredNotes.clear();
                failedVerifications = 0;
                disconnect();
                if (unverifiedSequence == 0 && journal != null) {
                    unverifiedSequence = journal.durableSequence();
                }
            }
            // A request to a lost leader would hold up a takeover until it timed out.
            if (leader != null && !ClusterHealth.hasLostLeader(division.getInfo())) {
                reportTo(RaftPeers.current(division.getRaftConf()), leader.toString());
            }
        } catch (IOException | RuntimeException e) {
            LOG.debug("Status report of {} has not reached the leader yet", config.self(), e);
            disconnect();
        }
    }

    private void reportTo(List<RaftPeer> peers, String leader) throws IOException {
        if (client == null) {
            client = new ReplicaClient(config, peers, leader);
        }
        ReplicaClient leaderClient = client;
        if (journal != null && !formatAnnounced) {
            formats.recordWritten(leaderClient.announce(BatchEntry.announcement(config.self(), formats.localFormat())));
            formatAnnounced = true;
        }
        if (leader.equals(config.self())) {
            unverifiedSequence = 0;
            return;
        }
        notes.get().stream()
                .filter(note -> !deliveredNotes.contains(note))
                .forEach(note -> sendNote(leaderClient, leader, note));
        verifyLeaderHasRecord(leaderClient, leader);
        // Sent last, because a leader that runs an earlier version rejects it.
        ReplicaReport leaderReport = leaderClient.exchangeReports(leader, server.report());
        server.clusterHealth()
                .onLeaderReport(leaderReport, server.division().getInfo().getLastAppliedIndex());
        adoptBackedUpMark(leaderReport);
    }

    /** Readers of this journal, and a pool that takes over here, need to know how far the continuous backup is. */
    private void adoptBackedUpMark(ReplicaReport leader) throws IOException {
        String mark = leader.backedUpMark();
        if (journal != null && mark != null && !server.division().getInfo().isLeader()) {
            BackedUpMark.adopt(journal.disk(), mark);
        }
    }

    /**
     * Checks that the leader has this node's last record, and stops this node if not. The leader has already responded
     * to the format announcement, so it has applied everything committed before.
     */
    private void verifyLeaderHasRecord(ReplicaClient leaderClient, String leader) throws IOException {
        if (journal == null || unverifiedSequence == 0) {
            return;
        }
        try {
            if (leaderClient
                    .fetchRecords(leader, unverifiedSequence)
                    .entry()
                    .lacksRecord(journal, unverifiedSequence)) {
                server.stopReplicatingAsync(ClusterProblem.OTHER_JOURNAL.withDetail(
                        leader + " is the leader but lacks record " + unverifiedSequence + " of " + config.self()
                                + ", for example after a restore from an older backup"));
            }
            unverifiedSequence = 0;
        } catch (IOException | RuntimeException e) {
            LOG.debug(
                    "{} did not return record {}: it may be a witness, or have deleted it",
                    leader,
                    unverifiedSequence,
                    e);
            unverifiedSequence = ++failedVerifications < MAX_VERIFY_ATTEMPTS ? unverifiedSequence : 0;
        }
    }

    private void disconnect() {
        SafeClose.close(client);
        client = null;
    }

    /** Sends one note. If the leader does not accept it, it is resent later and does not block the other notes. */
    private void sendNote(ReplicaClient client, String leader, String note) {
        try {
            var unused = client.send(leader, new JournalRequest(JournalRequest.Kind.NOTE, 0, note));
            deliveredNotes.add(note);
        } catch (IOException e) {
            LOG.debug("{} has not accepted a note from {} yet", leader, config.self(), e);
        }
    }

    @Override
    public void close() {
        Threads.shutdownOrInterrupt(scheduler, CLOSE_TIMEOUT_MS);
        disconnect();
    }
}
