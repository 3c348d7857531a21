package io.otedama.p2p;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class MemberStateTest {
    private static MemberState stateAtHeight(int height) {
        return new MemberState("key", "k", "", height >= 0, height, "", "", false);
    }

    @Test
    void unknownHeightIsOmittedFromHealthFacts() {
        assertThat(stateAtHeight(-1).health().facts()).isEmpty();
        assertThat(stateAtHeight(0).health().facts()).containsEntry("height", "0");
    }
}
