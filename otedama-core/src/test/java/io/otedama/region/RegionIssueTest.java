package io.otedama.region;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RegionIssueTest {
    /** These issues belong to no coin, so nothing fills in the placeholder later. */
    @Test
    void noRemedyLeavesTheCoinOpen() {
        assertThat(RegionIssue.values())
                .extracting(issue -> issue.degraded("regions", "").remedy())
                .noneMatch(remedy -> remedy.contains("COIN"));
    }
}
