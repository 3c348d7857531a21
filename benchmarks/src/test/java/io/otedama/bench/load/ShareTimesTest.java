package io.otedama.bench.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.otedama.bench.load.LoadCommand.ShareLatencies;
import org.junit.jupiter.api.Test;

class ShareTimesTest {
    private static ShareLatencies times(long tenMillis, long second, long all) {
        String bucket = "otedama_stratum_share_latency_seconds_bucket{le=\"%s\"} %d\n";
        return ShareLatencies.read("# HELP otedama_stratum_share_latency_seconds\n"
                + bucket.formatted("0.01", tenMillis)
                + bucket.formatted("1.0", second)
                + bucket.formatted("+Inf", all)
                + "otedama_stratum_share_latency_seconds_count " + all + "\n");
    }

    @Test
    void p99CoversOnlySharesSincePreviousReading() {
        ShareLatencies before = times(0, 1_000, 1_000);

        assertThat(times(99, 1_100, 1_100).p99MillisSince(before)).isEqualTo(10);
        assertThat(times(98, 1_100, 1_100).p99MillisSince(before)).isEqualTo(1_000);
        assertThat(times(98, 1_098, 1_100).p99MillisSince(before)).isEqualTo(-1);
        assertThat(before.p99MillisSince(before)).isEqualTo(-1);
    }

    @Test
    void rejectsPageWithoutShareLatencyMetric() {
        assertThatIllegalStateException()
                .isThrownBy(() -> ShareLatencies.read("up 1\n"))
                .withMessageContaining("--metrics");
    }
}
