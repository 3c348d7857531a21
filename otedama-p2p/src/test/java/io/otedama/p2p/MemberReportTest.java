package io.otedama.p2p;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class MemberReportTest {
    private static MemberReport stateAtHeight(int height) {
        return new MemberReport(new MemberState("key", "k", "", height >= 0, height, "", "", false), false);
    }

    @Test
    void unknownHeightIsOmittedFromHealthFacts() {
        assertThat(stateAtHeight(-1).health().facts()).isEmpty();
        assertThat(stateAtHeight(0).health().facts()).containsEntry("height", "0");
    }
}
