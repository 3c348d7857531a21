package io.otedama.storage.replica;

import io.otedama.storage.replica.ReplicaConfig.Kind;
import io.otedama.storage.replica.ReplicaConfig.Member;
import java.util.List;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftConfiguration;

/**
 * Converts between cluster nodes and Ratis' peers. A node's {@link Kind} is encoded in its peer: an observer has the
 * listener role, and a witness has the lower priority.
 */
final class RaftPeers {
    /** A leader hands over to a peer with a higher priority once that peer has caught up, so a witness never stays leader. */
    private static final int WITNESS_PRIORITY = 0;

    private static final int DEFAULT_PRIORITY = 1;

    private RaftPeers() {}

    /** Returns the peers that the settings list. */
    static List<RaftPeer> configured(ReplicaConfig config) {
        return config.members().stream().map(RaftPeers::toPeer).toList();
    }

    /** Returns the peers that the cluster has now, including the observers, which do not vote. */
    static List<RaftPeer> current(RaftConfiguration configuration) {
        return Stream.of(RaftPeerRole.FOLLOWER, RaftPeerRole.LISTENER)
                .flatMap(role -> configuration.getCurrentPeers(role).stream())
                .toList();
    }

    static RaftPeer toPeer(Member member) {
        return RaftPeer.newBuilder()
                .setId(member.name())
                .setAddress(member.address())
                .setPriority(member.isWitness() ? WITNESS_PRIORITY : DEFAULT_PRIORITY)
                .setStartupRole(member.kind() == Kind.OBSERVER ? RaftPeerRole.LISTENER : RaftPeerRole.FOLLOWER)
                .build();
    }

    static Member toMember(RaftPeer peer) {
        String address = peer.getAddress();
        int colon = address.lastIndexOf(':');
        int port = Integer.parseInt(address.substring(colon + 1));
        return new Member(peer.getId().toString(), address.substring(0, colon), port, kindOf(peer));
    }

    private static Kind kindOf(RaftPeer peer) {
        if (peer.getStartupRole() == RaftPeerRole.LISTENER) {
            return Kind.OBSERVER;
        }
        return peer.getPriority() == WITNESS_PRIORITY ? Kind.WITNESS : Kind.MACHINE;
    }
}
