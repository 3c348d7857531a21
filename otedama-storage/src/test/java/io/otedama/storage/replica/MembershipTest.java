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
    private static final Member MACHINE = new Member("a", "127.0.0.1", 1);
    private static final Member WITNESS = new Member("w", "127.0.0.1", 2, Kind.WITNESS);
    private static final Path UNUSED = Path.of("unused");

    private final Membership membership = new Membership(new ReplicaConfig(
            UUID.randomUUID(),
            "a",
            List.of(MACHINE, WITNESS),
            UNUSED,
            new TlsFiles(UNUSED, UNUSED, TlsFiles.LOOK_EVERY),
            UNUSED));

    private static GroupInfoReply answer(Member from, Role role, long applied) {
        RaftPeer peer = RaftPeers.toPeer(from);
        RaftPeerProto known = peer.getRaftPeerProto();
        RoleInfoProto.Builder info =
                RoleInfoProto.newBuilder().setRole(role == Role.LEADS ? RaftPeerRole.LEADER : RaftPeerRole.FOLLOWER);
        if (role == Role.FOLLOWS) {
            info.setFollowerInfo(FollowerInfoProto.newBuilder()
                    .setLeaderInfo(ServerRpcProto.newBuilder().setId(known)));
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
                RaftConfigurationProto.newBuilder().addPeers(known).build(),
                LogInfoProto.newBuilder()
                        .setApplied(TermIndexProto.newBuilder().setIndex(applied))
                        .build());
    }

    private void assertBelieved(GroupInfoReply believed, GroupInfoReply other) {
        assertThat(membership.mostRecent(List.of(Optional.of(believed), Optional.empty(), Optional.of(other))))
                .isSameAs(believed);
        assertThat(membership.mostRecent(List.of(Optional.of(other), Optional.of(believed))))
                .isSameAs(believed);
    }

    @Test
    void aLeaderSaysWhoTheMembersAre() {
        assertBelieved(answer(MACHINE, Role.LEADS, 5), answer(WITNESS, Role.FOLLOWS, 6));
    }

    /** A node that still follows a leader that is down may have missed a membership change. */
    @Test
    void withoutALeaderTheFurthestDoesWhateverItIs() {
        assertBelieved(answer(WITNESS, Role.WAITS, 6), answer(MACHINE, Role.FOLLOWS, 5));
        assertBelieved(answer(MACHINE, Role.FOLLOWS, 6), answer(WITNESS, Role.WAITS, 5));
    }
}
