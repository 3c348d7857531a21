package io.otedama.storage.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The nodes of a cluster are upgraded one at a time, so each must understand the other's release. */
class ReleasedReplicaReportTest {
    /** Written by release 57e115386, the first to report a node's readiness and ports. */
    private static final String RELEASED = """
            canMine=true
            backedUp=mark
            setting.payout=pplns\\:fee\\=200
            applied=42
            failure=wallet\\: connection refused
            name=b
            trouble=CANNOT_LEAD
            detail=its wallet is down
            ports=3333,8080
            height=840
            """;

    @Test
    void everyFieldIsRead() throws IOException {
        ReplicaReport report = ReplicaReport.parse(RELEASED);

        assertThat(report.name()).isEqualTo("b");
        assertThat(report.applied()).isEqualTo(42);
        assertThat(report.problem()).isEqualTo(ClusterProblem.CANNOT_LEAD.withDetail("its wallet is down"));
        assertThat(report.settings()).isEqualTo(Map.of("payout", "pplns:fee=200"));
        assertThat(report.backedUpMark()).isEqualTo("mark");
        assertThat(report.readiness()).isEqualTo(new Readiness(true, "wallet: connection refused", 840));
        assertThat(report.ports()).isEqualTo(List.of(3333, 8080));
    }

    @Test
    void everyFieldIsStillWritten() throws IOException {
        assertThat(ReplicaReport.parse(RELEASED).toText().lines())
                .containsAll(RELEASED.lines().toList());
    }
}
