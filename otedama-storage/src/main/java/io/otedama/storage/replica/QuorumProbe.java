package io.otedama.storage.replica;

import io.otedama.annotation.Internal;
import io.otedama.internal.Threads;
import io.otedama.storage.replica.Membership.MemberState;
import io.otedama.storage.replica.Membership.Role;
import io.otedama.storage.replica.ReplicaConfig.Kind;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.ratis.protocol.GroupInfoReply;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;

/** Asks the nodes of a cluster whether one of them may continue alone. Silence proves nothing, so the caller must still fence them. */
@Internal
public final class QuorumProbe {
    private QuorumProbe() {}

    /**
     * Returns why this node should not take over; empty if no response speaks against it. It waits about ten seconds for
     * unreachable nodes, however many there are.
     */
    public static Optional<String> objection(ReplicaConfig config) throws IOException {
        Map<RaftPeerId, Optional<GroupInfoReply>> responses = new HashMap<>();
        List<RaftPeer> peers = RaftPeers.configured(config);
        // This node is asked first, because it knows the nodes that its settings do not list.
        List<RaftPeer> unasked = List.of(RaftPeers.toPeer(config.localNode()));
        boolean isMembershipKnown = false;
        while (!unasked.isEmpty()) {
            responses.putAll(query(config, unasked));
            isMembershipKnown = responses.values().stream()
                    .flatMap(Optional::stream)
                    .anyMatch(response -> !Membership.peersOf(response).isEmpty());
            if (isMembershipKnown) {
                peers = Membership.peersOf(new Membership(config).mostRecent(responses.values()));
            }
            unasked = peers.stream()
                    .filter(peer -> !responses.containsKey(peer.getId()))
                    .toList();
        }
        if (!isMembershipKnown) {
            return Optional.empty();
        }
        return objection(
                config.self(),
                AppliedMark.read(new ReplicaDirectory(config).markFile()).index(),
                peers.stream()
                        .map(peer -> Membership.stateOf(peer, responses.getOrDefault(peer.getId(), Optional.empty())))
                        .toList());
    }

    /** @param storedIndex the last Raft entry that this node has applied, in case it is stopped */
    static Optional<String> objection(String self, long storedIndex, List<MemberState> nodes) {
        List<MemberState> voters = nodes.stream()
                .filter(node -> node.member().kind() != Kind.OBSERVER)
                .toList();
        for (MemberState voter : voters) {
            if (voter.role() == Role.LEADS || voter.role() == Role.FOLLOWS) {
                return Optional.of("the cluster is alive: " + voter.member().name()
                        + (voter.role() == Role.LEADS ? " is its leader" : " follows a leader")
                        + ". To move the pool, stop the other nodes first");
            }
        }
        Predicate<MemberState> isSelf = node -> node.member().name().equals(self);
        List<String> available = voters.stream()
                .filter(isSelf.or(node -> node.role() != Role.AWAY))
                .map(node -> node.member().name())
                .toList();
        if (2 * available.size() > voters.size()) {
            return Optional.of("the cluster still has a quorum: " + String.join(", ", available)
                    + ". Let these nodes run and reach each other, and they elect a leader");
        }
        long applied =
                nodes.stream().filter(isSelf).mapToLong(MemberState::applied).reduce(storedIndex, Math::max);
        return nodes.stream()
                .filter(node -> !node.member().isWitness() && node.applied() > applied)
                .max(Comparator.comparingLong(MemberState::applied))
                .map(node -> "node " + node.member().name()
                        + " is ahead of this one. Take over there, or stop it to give up its last records");
    }

    private static Map<RaftPeerId, Optional<GroupInfoReply>> query(ReplicaConfig config, List<RaftPeer> peers)
            throws IOException {
        try (ReplicaClient client = new ReplicaClient(config, peers, null)) {
            Executor ownThread =
                    task -> Threads.of("otedama-replica-probe", task).start();
            Map<RaftPeerId, CompletableFuture<Optional<GroupInfoReply>>> pending = new HashMap<>();
            for (RaftPeer peer : peers) {
                pending.put(
                        peer.getId(),
                        CompletableFuture.supplyAsync(() -> Membership.queryNode(client, peer), ownThread));
            }
            return pending.entrySet().stream()
                    .collect(Collectors.toMap(
                            Map.Entry::getKey, entry -> entry.getValue().join()));
        }
    }
}
