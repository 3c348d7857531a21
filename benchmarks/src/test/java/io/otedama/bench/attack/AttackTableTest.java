package io.otedama.bench.attack;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.bench.attack.AttackCommand.AttackTable;
import io.otedama.bench.attack.AttackSession.ServerHeap;
import io.otedama.bench.load.Tally;
import io.otedama.bench.run.PoolProcess;
import java.net.InetSocketAddress;
import java.util.List;
import org.junit.jupiter.api.Test;

class AttackTableTest {
    private static final long NANOS_PER_MILLI = 1_000_000;

    private static HonestPhase phase(double seconds, int unanswered, long... latenciesNs) {
        Tally tally = new Tally();
        for (long latency : latenciesNs) {
            tally.latency.recordValue(latency);
        }
        return new HonestPhase(seconds, tally, tally, unanswered, 0, 0);
    }

    @Test
    void outcomeReportsLatencyRatioAndFailsOnMissingResponse() {
        AttackRow.Heap heap = new AttackRow.Heap(1 << 20, 2 << 20, 1 << 20, 0);
        HonestPhase quiet = phase(1, 0, NANOS_PER_MILLI);
        assertThat(new AttackRow.Outcome(quiet, phase(1, 0, 9 * NANOS_PER_MILLI), new AttackCount(), heap)
                        .latencyRatio())
                .isBetween(8.9, 9.1);
        assertThat(new AttackRow.Outcome(quiet, phase(1, 1, NANOS_PER_MILLI), new AttackCount(), heap).withstood())
                .as("a share without an answer")
                .isFalse();
    }

    @Test
    void skippedAttackIsReported() {
        AttackRow row = new AttackRow(Attack.HTTP_FLOOD, null);
        assertThat(row.verdict()).isEqualTo("skipped");
        assertThat(AttackTable.line(row).strip())
                .startsWith("http-flood")
                .endsWith("skipped: the pool has no such port");
    }

    @Test
    void parsesTotalOfHeapHistogram() {
        String text = " num     #instances         #bytes  class name\n"
                + "   1:   5   400  [B\n"
                + "Total            96        123456\n";
        assertThat(ServerHeap.totalBytes(text)).isEqualTo(123_456);
        assertThat(ServerHeap.totalBytes("no such process")).isEqualTo(ServerHeap.UNKNOWN);
    }

    @Test
    void parsesListenAddressesFromPoolOutput() {
        String output = "stratum: listening on 127.0.0.1:3333\nsv2: listening on 127.0.0.1:3336 authority=9bX\n";
        assertThat(PoolProcess.announcedAddress(output, "stratum")).isEqualTo(new InetSocketAddress("127.0.0.1", 3333));
        assertThat(PoolProcess.announcedAddress(output, "sv2")).isEqualTo(new InetSocketAddress("127.0.0.1", 3336));
        assertThat(PoolProcess.announcedAddress(output, "http")).isNull();
    }

    @Test
    void victimSettingsAreDefaultsPlusExtraLines() {
        assertThat(Victim.yaml(List.of("guard:", "  exempt: []")))
                .contains("sv2: 127.0.0.1:0\n", "guard:\n  exempt: []\n");
    }
}
