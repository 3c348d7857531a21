package io.otedama.storage.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.storage.replica.Membership.MemberState;
import io.otedama.storage.replica.Membership.Role;
import io.otedama.storage.replica.ReplicaConfig.Kind;
import io.otedama.storage.replica.ReplicaConfig.Member;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QuorumProbeTest {
    /** The standby, s, has applied entry 10. */
    @ParameterizedTest
    @CsvSource({
        "s, AWAY, AWAY, AWAY, 10, none",
        "s, AWAY, WAITS, AWAY, 10, none",
        "s, AWAY, AWAY, WAITS, 11, none",
        "b, AWAY, WAITS, AWAY, 11, none",
        "s, LEADS, AWAY, AWAY, 10, a is its leader",
        "s, AWAY, AWAY, FOLLOWS, 10, w follows a leader",
        "s, AWAY, WAITS, WAITS, 10, 'quorum: b, w'",
        "b, AWAY, AWAY, WAITS, 10, 'quorum: b, w'",
        "s, AWAY, WAITS, AWAY, 11, b is ahead",
        "b, AWAY, WAITS, AWAY, 9, s is ahead"
    })
    void objectsWhileTheClusterOrABetterNodeCanContinue(
            String self, Role a, Role b, Role w, long applied, String expected) {
        List<MemberState> nodes = List.of(
                node("a", Kind.MACHINE, a, applied),
                node("b", Kind.MACHINE, b, applied),
                node("w", Kind.WITNESS, w, applied),
                node("s", Kind.OBSERVER, Role.FOLLOWS, 10));

        assertThat(QuorumProbe.objection(self, 5, nodes).orElse("none")).contains(expected);
    }

    private static MemberState node(String name, Kind kind, Role role, long applied) {
        return new MemberState(new Member(name, "127.0.0.1", 0, kind), role, role == Role.AWAY ? -1 : applied);
    }
}
