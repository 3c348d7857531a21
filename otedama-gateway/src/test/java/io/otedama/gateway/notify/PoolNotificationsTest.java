package io.otedama.gateway.notify;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.Pool;
import io.otedama.RegionStatus;
import io.otedama.WorkerSnapshot;
import io.otedama.metrics.BestShares;
import io.otedama.metrics.HashrateSnapshot;
import io.otedama.metrics.WorkerActivity;
import io.otedama.testkit.FakeFrontEnd;
import io.otedama.testkit.FakeNode;
import io.otedama.testkit.PlainPool;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PoolNotificationsTest {
    private static final long MINUTE = 60_000;

    @Test
    void aLaggingRegionDelaysTheVerdictOnItsWorkers(@TempDir Path directory) throws IOException {
        try (ServerSocket hook = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
                Pool pool = PlainPool.builder(new FakeNode(FakeNode.EASY_BITS), new FakeFrontEnd())
                        .build();
                Outbox outbox = new Outbox(directory.resolve("notify.json"), List.of(), 0);
                PoolNotifications notifications = new PoolNotifications(pool, outbox, List.of(target(hook)), 0)) {
            List<WorkerSnapshot> before =
                    List.of(worker("local", "", 1), worker("mining", "eu", 1), worker("dead", "eu", 1));
            List<WorkerSnapshot> after = List.of(worker("mining", "eu", 31), worker("dead", "eu", 1));

            assertThat(notifications.scanWorkers(lag(29), before, 30 * MINUTE))
                    .extracting(Notification::text)
                    .containsExactly("local has sent no share for 10 minutes");
            assertThat(notifications.scanWorkers(lag(0), after, 31 * MINUTE))
                    .extracting(Notification::text)
                    .containsExactly("dead has sent no share for 10 minutes");
            assertThat(notifications.scanWorkers(lag(30), after, 32 * MINUTE)).isEmpty();
            assertThat(notifications.scanWorkers(lag(0), after, 33 * MINUTE)).isEmpty();
        }
    }

    private static NotifyTarget target(ServerSocket hook) {
        return new NotifyTarget(
                NotifyTarget.Form.WEBHOOK,
                "http://127.0.0.1:" + hook.getLocalPort(),
                "secret",
                "",
                "",
                List.of(),
                Duration.ofMinutes(10),
                "");
    }

    private static List<RegionStatus> lag(int minutes) {
        return List.of(new RegionStatus("eu", "", true, 0, 0, 0, true, minutes * MINUTE, 0));
    }

    private static WorkerSnapshot worker(String name, String region, int lastShareMinute) {
        return new WorkerSnapshot(
                1,
                name,
                name,
                true,
                null,
                null,
                1,
                0,
                lastShareMinute * MINUTE,
                new HashrateSnapshot(0, 0, 0, 0),
                BestShares.NONE,
                WorkerActivity.NONE,
                List.of(),
                false,
                region);
    }
}
