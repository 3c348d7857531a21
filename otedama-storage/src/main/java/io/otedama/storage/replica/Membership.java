package io.otedama.storage.replica;

import io.otedama.annotation.Internal;
import io.otedama.error.PoolException;
import io.otedama.internal.Log;
import io.otedama.internal.Threads;
import io.otedama.storage.journal.JournalCopy;
import io.otedama.storage.journal.NioDisk;
import io.otedama.storage.replica.ReplicaConfig.Kind;
import io.otedama.storage.replica.ReplicaConfig.Member;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.GroupInfoReply;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.util.ProtoUtils;
import org.jspecify.annotations.Nullable;

/**
 * Administers a running Raft cluster: lists its nodes and their progress, promotes a node to voter, and removes nodes.
 * It works from any host with a cluster certificate; a new node {@linkplain Replica#join joins} by itself. Not
 * thread-safe.
 */
@Internal
public final class Membership {
    private static final Log LOG = Log.of(Membership.class);
    private static final long RETRY_DELAY_MS = 500;
    private static final long CHANGE_TIMEOUT_NS = 15_000_000_000L;

    private final ReplicaConfig config;

    /** @param config a configuration that lists at least one node that is still in the cluster */
    public Membership(ReplicaConfig config) {
        this.config = config;
    }

    /** A node's current role in the cluster. */
    public enum Role {
        LEADS,
        FOLLOWS,
        /** The node is running but knows of no leader, because there is no quorum. */
        WAITS,
        /** The node does not respond. */
        AWAY
    }

    /**
     * The role and progress of one cluster node.
     *
     * @param applied index of its last applied Raft entry, or -1 if it is unreachable; nodes with the same index have
     *     the same records
     */
    public record MemberState(Member member, Role role, long applied) {}

    /**
     * Returns the state of all nodes, sorted by name. Each unreachable node delays the call by up to ten seconds.
     *
     * @throws PoolException if no node responds
     */
    public List<MemberState> members() {
        try (ReplicaClient client = new ReplicaClient(config, RaftPeers.configured(config), null)) {
            Map<RaftPeerId, Optional<GroupInfoReply>> responses = new LinkedHashMap<>();
            RaftPeers.configured(config).forEach(peer -> responses.put(peer.getId(), queryNode(client, peer)));
            List<MemberState> members = new ArrayList<>();
            for (RaftPeer peer : peersOf(mostRecent(responses.values()))) {
                members.add(stateOf(peer, responses.computeIfAbsent(peer.getId(), id -> queryNode(client, peer))));
            }
            members.sort(Comparator.comparing(node -> node.member().name()));
            return members;
        } catch (IOException e) {
            throw new PoolException("the cluster cannot be queried: " + e.getMessage(), e);
        }
    }

    /** Asks a node for the result of its latest checks. */
    @Internal
    public Readiness readinessOf(Member node) {
        try (ReplicaClient client = new ReplicaClient(config, List.of(RaftPeers.toPeer(node)), null)) {
            // Without a name, it replaces no node's report.
            ReplicaReport anonymous = new ReplicaReport("", 0, null, Map.of(), null, null, null);
            return Objects.requireNonNullElse(
                    client.exchangeReports(node.name(), anonymous).readiness(), Readiness.UNKNOWN);
        } catch (IOException e) {
            LOG.debug("Cluster node {} does not report its readiness", node.name(), e);
            return Readiness.UNKNOWN;
        }
    }

    /** Queries a node's view of the cluster. Returns empty if the node does not respond. */
    static Optional<GroupInfoReply> queryNode(ReplicaClient client, RaftPeer peer) {
        try {
            return Optional.of(client.info(peer));
        } catch (IOException e) {
            LOG.debug("Cluster node {} does not respond", peer.getId(), e);
            return Optional.empty();
        }
    }

    /**
     * Returns the response with the most recent membership: the leader's, or else that of the node with the highest
     * applied index. That may be a witness, since membership changes are in the Raft log and not in the journal.
     */
    GroupInfoReply mostRecent(Collection<Optional<GroupInfoReply>> responses) {
        return responses.stream()
                .flatMap(Optional::stream)
                .filter(response -> !peersOf(response).isEmpty())
                .max(Comparator.comparing((GroupInfoReply response) -> roleOf(response) == Role.LEADS)
                        .thenComparingLong(Membership::appliedOf))
                .orElseThrow(() -> new PoolException("no cluster node responds; tried "
                        + config.members().stream()
                                .map(member -> member.name() + "@" + member.address())
                                .collect(Collectors.joining(", "))));
    }

    /**
     * Returns the nodes listed in a response. During a membership change, these are the nodes of the old configuration.
     */
    static List<RaftPeer> peersOf(GroupInfoReply response) {
        return response.getConf().stream()
                .flatMap(conf -> conf.getOldPeersCount() > 0
                        ? Stream.of(conf.getOldPeersList(), conf.getOldListenersList())
                        : Stream.of(conf.getPeersList(), conf.getListenersList()))
                .flatMap(List::stream)
                .map(ProtoUtils::toRaftPeer)
                .toList();
    }

    private static Role roleOf(GroupInfoReply response) {
        if (response.getRoleInfoProto().getRole() == RaftPeerRole.LEADER) {
            return Role.LEADS;
        }
        boolean hasLeader = response.getRoleInfoProto().hasFollowerInfo()
                && response.getRoleInfoProto().getFollowerInfo().getLeaderInfo().hasId();
        return hasLeader ? Role.FOLLOWS : Role.WAITS;
    }

    private static long appliedOf(GroupInfoReply response) {
        return response.getLogInfoProto().getApplied().getIndex();
    }

    static MemberState stateOf(RaftPeer peer, Optional<GroupInfoReply> response) {
        return response.map(its -> new MemberState(RaftPeers.toMember(peer), roleOf(its), appliedOf(its)))
                .orElseGet(() -> new MemberState(RaftPeers.toMember(peer), Role.AWAY, -1));
    }

    /**
     * Removes a node from the cluster through the leader. The node may be permanently down; if it is running, it stops
     * replicating.
     *
     * @throws PoolException if there is no such node, or no quorum to commit the change
     */
    public void remove(String name) {
        List<MemberState> members = members();
        boolean hasOtherVoter = members.stream()
                .map(MemberState::member)
                .anyMatch(node -> node.kind() == Kind.MACHINE && !node.name().equals(name));
        if (find(members, name).kind() == Kind.MACHINE && !hasOtherVoter) {
            throw new PoolException("'" + name + "' is the last voting node: stop it, and delete its directory");
        }
        changeWithRetry("remove '" + name + "'", members, name, null);
    }

    /**
     * Promotes an {@linkplain Kind#OBSERVER observer} to a voter, so that it can become the leader. Does nothing if the
     * node already votes.
     *
     * @throws PoolException if there is no such node, or no quorum to commit the change
     */
    public void promote(String name) {
        List<MemberState> members = members();
        Member member = find(members, name);
        if (member.kind() == Kind.OBSERVER) {
            changeWithRetry("promote '" + name + "'", members, name, member.as(Kind.MACHINE));
        }
    }

    private static Member find(List<MemberState> members, String name) {
        return members.stream()
                .map(MemberState::member)
                .filter(node -> node.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new PoolException("there is no cluster node '" + name + "': " + names(members)));
    }

    /**
     * Retries a membership change until it is committed or times out.
     *
     * @param currentNodes the current nodes, passed in because querying them again is slow if one is unreachable
     * @param replacement the node that replaces the old one; null to remove it
     */
    private void changeWithRetry(
            String action, List<MemberState> currentNodes, String oldName, @Nullable Member replacement) {
        long start = System.nanoTime();
        List<MemberState> members = currentNodes;
        while (replacement == null
                ? names(members).contains(oldName)
                : members.stream().noneMatch(node -> node.member().equals(replacement))) {
            try {
                changeMembership(members, oldName, replacement);
                return;
            } catch (IOException e) {
                if (System.nanoTime() - start > CHANGE_TIMEOUT_NS || !Threads.sleep(RETRY_DELAY_MS)) {
                    throw new PoolException("the cluster did not agree to " + action + ": " + e.getMessage(), e);
                }
            }
            members = members();
        }
    }

    private static List<String> names(List<MemberState> members) {
        return members.stream().map(node -> node.member().name()).toList();
    }

    private void changeMembership(List<MemberState> members, String removedName, @Nullable Member replacement)
            throws IOException {
        List<RaftPeer> before = peers(members);
        String leader = members.stream()
                .filter(node -> node.role() == Role.LEADS)
                .map(node -> node.member().name())
                .findFirst()
                .orElseThrow(() -> new IOException("the cluster has no leader"));
        List<RaftPeer> after = new ArrayList<>(before);
        after.removeIf(peer -> peer.getId().toString().equals(removedName));
        if (replacement != null) {
            after.add(RaftPeers.toPeer(replacement));
        }
        try (ReplicaClient client = new ReplicaClient(config, before, leader)) {
            client.changeMembership(before, after);
        }
    }

    /**
     * Removes this node from the cluster before it rejoins with an empty state, so that the other nodes do not rely on
     * data that it used to have.
     *
     * @throws PoolException if interrupted
     */
    void removeSelf() {
        retryUntilDone(() -> {
            if (names(members()).contains(config.self())) {
                remove(config.self());
            }
        });
    }

    /** Returns whether a leader confirms that this node is not in the cluster; false if no leader responds. */
    boolean isSelfRemoved() {
        try {
            List<MemberState> members = members();
            return members.stream().anyMatch(node -> node.role() == Role.LEADS)
                    && !names(members).contains(config.self());
        } catch (PoolException e) {
            return false;
        }
    }

    /**
     * Implements {@link Replica#copyJournal}. Prefers a follower as the source, because it is less busy than the
     * leader.
     */
    void copyJournal(Path directory, LongConsumer progress) {
        List<MemberState> members = members();
        String source = members.stream()
                .filter(node ->
                        !node.member().isWitness() && !node.member().name().equals(config.self()))
                .filter(node -> node.role() != Role.AWAY)
                .max(Comparator.comparing(node -> node.role() == Role.FOLLOWS))
                .map(node -> node.member().name())
                .orElseThrow(() -> new PoolException("no cluster node that has the journal responds"));
        LOG.info("Copying the journal of {} to {}", source, directory);
        try (ReplicaClient client = new ReplicaClient(config, peers(members), null)) {
            JournalCopy copy = new JournalCopy(
                    new RemoteJournal(source, request -> client.send(source, request)), new NioDisk(directory), null);
            copy.copyClosed(progress);
            copy.copyForReplica(progress);
        } catch (IOException e) {
            throw new PoolException(
                    "the journal of cluster node " + source + " cannot be copied: " + e.getMessage(), e);
        }
    }

    private static List<RaftPeer> peers(List<MemberState> members) {
        return members.stream().map(node -> RaftPeers.toPeer(node.member())).toList();
    }

    /**
     * Adds this running node to the cluster. Returns once it has joined, at which point it is at most 1,000 entries
     * behind.
     *
     * @throws PoolException if interrupted
     */
    void addSelf() {
        retryUntilDone(() -> {
            List<MemberState> members = members();
            if (!names(members).contains(config.self())) {
                changeMembership(members, "", config.localNode());
            }
        });
    }

    private interface Step {
        void run() throws IOException;
    }

    /** Retries a step until it succeeds, since some or all of the other nodes may be unreachable. */
    private static void retryUntilDone(Step step) {
        String lastReason = "";
        while (true) {
            try {
                step.run();
                return;
            } catch (IOException | PoolException e) {
                String reason = String.valueOf(e.getMessage());
                if (!reason.equals(lastReason)) {
                    LOG.info("This node has not joined the cluster yet; retrying: {}", reason);
                    lastReason = reason;
                }
            }
            if (!Threads.sleep(RETRY_DELAY_MS)) {
                throw new PoolException("interrupted before this node had joined the cluster");
            }
        }
    }
}
