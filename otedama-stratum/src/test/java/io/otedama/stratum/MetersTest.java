package io.otedama.stratum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.metrics.JobBroadcastEvent;
import io.otedama.metrics.LatencySnapshot;
import io.otedama.metrics.MetricsSnapshot;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests a server's metrics and health: connections by protocol, job broadcast latency, and whether it accepts miners.
 */
class MetersTest extends ServerTest {
    @TempDir
    Path directory;

    private MetricsSnapshot metricsSnapshot() {
        return ((io.otedama.metrics.InMemoryMetrics) engine.metrics()).snapshot();
    }

    @Test
    void connectionsAreCountedByProtocolAndShownInHealth() throws IOException {
        engine.job = FakeJob.newBlock(1);
        start();
        StratumServer running = Objects.requireNonNull(server);
        try (MinerSocket first = connect().handshake(true)) {
            MinerSocket second = connect().handshake(true);
            assertThat(first.request(MinerSocket.submit(1, "1"))).contains("true");
            assertThat(metricsSnapshot().gauges()).containsEntry("stratum.connections.open.v1", 2.0);
            assertThat(running.health().facts())
                    .containsEntry("connections", "2")
                    .containsEntry("connectionsV1", "2");
            second.close();
            await().until(() -> metricsSnapshot().gauges().get("stratum.connections.open.v1") == 1.0);
        }
        assertThat(running.isAccepting()).isTrue();
        running.drain();
        assertThat(running.isAccepting()).isFalse();
        running.close();
        assertThat(metricsSnapshot().gauges()).as("who is closed is not asked").isEmpty();
        assertThat(running.isAccepting()).isFalse();
    }

    @Test
    void jobLatencyIsMeasuredUntilLastEventLoopHasWrittenIt() throws IOException {
        engine.job = FakeJob.newBlock(1);
        start();
        MinerSocket miner = connect().handshake(true);
        engine.publish(FakeJob.refresh(2));
        assertThat(miner.read()).contains("[\"2\"");
        await().until(() -> fanOutLatency().count() == 2); // The first sample is from the job at startup.
        assertThat(fanOutLatency().maxNs()).isPositive();
    }

    private LatencySnapshot fanOutLatency() {
        return metricsSnapshot().latencies().get("stratum.job.fanout.latency");
    }

    @Test
    @Tag(Tags.SLOW)
    void flightRecorderCapturesJobBroadcastsWhenEnabled() throws IOException {
        engine.job = FakeJob.newBlock(1);
        start();
        try (Recording recording = new Recording()) {
            recording.enable(JobBroadcastEvent.class);
            recording.start();
            engine.publish(FakeJob.refresh(2));
            await().until(() -> fanOutLatency().count() == 2);
            recording.stop();
            Path file = directory.resolve("jobs.jfr");
            recording.dump(file);
            List<RecordedEvent> jobs = RecordingFile.readAllEvents(file).stream()
                    .filter(e -> e.getEventType().getName().equals("io.otedama.JobBroadcast"))
                    .toList();
            assertThat(jobs).hasSize(1);
            assertThat(jobs.get(0).getLong("job")).isEqualTo(2);
            assertThat(jobs.get(0).getString("purpose")).isEqualTo("REFRESH");
            assertThat(jobs.get(0).getInt("loops")).isPositive();
        }
    }
}
