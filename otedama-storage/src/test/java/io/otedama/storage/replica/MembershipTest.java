package io.otedama.storage.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.security.TlsFiles;
import io.otedama.storage.replica.Membership.Role;
import io.otedama.storage.replica.ReplicaConfig.Kind;
import io.otedama.storage.replica.ReplicaConfig.Member;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.apache.ratis.proto.RaftProtos.FollowerInfoProto;
import org.apache.ratis.proto.RaftProtos.LogInfoProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.GroupInfoReply;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.junit.jupiter.api.Test;

class MembershipTest {
    private static final Member NODE = new Member("a", "127.0.0.1", 1);
    private static final Member WITNESS = new Member("w", "127.0.0.1", 2, Kind.WITNESS);
    private static final Path UNUSED = Path.of("unused");

    private final Membership membership = new Membership(new ReplicaConfig(
            UUID.randomUUID(),
            "a",
            List.of(NODE, WITNESS),
            UNUSED,
            new TlsFiles(UNUSED, UNUSED, TlsFiles.LOOK_EVERY),
            UNUSED));

    private static GroupInfoReply reply(Member from, Role role, long applied) {
        RaftPeer peer = RaftPeers.toPeer(from);
        RaftPeerProto peerProto = peer.getRaftPeerProto();
        RoleInfoProto.Builder info =
                RoleInfoProto.newBuilder().setRole(role == Role.LEADS ? RaftPeerRole.LEADER : RaftPeerRole.FOLLOWER);
        if (role == Role.FOLLOWS) {
            info.setFollowerInfo(FollowerInfoProto.newBuilder()
                    .setLeaderInfo(ServerRpcProto.newBuilder().setId(peerProto)));
        }
        return new GroupInfoReply(
                ClientId.randomId(),
                peer.getId(),
                RaftGroupId.randomId(),
                0,
                List.of(),
                RaftGroup.emptyGroup(),
                info.build(),
                true,
                RaftConfigurationProto.newBuilder().addPeers(peerProto).build(),
                LogInfoProto.newBuilder()
                        .setApplied(TermIndexProto.newBuilder().setIndex(applied))
                        .build());
    }

    private void assertPreferred(GroupInfoReply preferred, GroupInfoReply other) {
        assertThat(membership.mostRecent(List.of(Optional.of(preferred), Optional.empty(), Optional.of(other))))
                .isSameAs(preferred);
        assertThat(membership.mostRecent(List.of(Optional.of(other), Optional.of(preferred))))
                .isSameAs(preferred);
    }

    @Test
    void prefersMembershipReportedByLeader() {
        assertPreferred(reply(NODE, Role.LEADS, 5), reply(WITNESS, Role.FOLLOWS, 6));
    }

    /** A node that still follows a leader that is down may have missed a membership change. */
    @Test
    void withoutLeaderPrefersNodeWithHighestAppliedIndex() {
        assertPreferred(reply(WITNESS, Role.WAITS, 6), reply(NODE, Role.FOLLOWS, 5));
        assertPreferred(reply(NODE, Role.FOLLOWS, 6), reply(WITNESS, Role.WAITS, 5));
    }
}
