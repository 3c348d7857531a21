package io.otedama.pool.reference;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.PoolSnapshot;
import io.otedama.WorkerSnapshot;
import io.otedama.pool.embed.Otedama;
import io.otedama.pool.testkit.PoolProcess;
import io.otedama.pow.Sha256dProofOfWork;
import io.otedama.stratum.client.CpuMiner;
import io.otedama.stratum.client.StratumClient;
import io.otedama.testkit.FreePort;
import io.otedama.testkit.Tags;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Stratum V1 miners behind the aggregating reference translator, which names them with extension 0x0002. */
@Tag(Tags.MANUAL)
@Tag(Tags.SV2_REFERENCE)
class ReferenceTranslatorCheck extends ReferenceRig {
    private static final int SHARES = 10;

    @Test
    void threeMinersAppearAsThreeWorkersOfTheTranslatorsAccount() throws Exception {
        Otedama pool = closeAfterTest(poolBuilder().sv2("127.0.0.1:0").start());
        int port = FreePort.find();
        PoolProcess translator = programs.startTranslator(port, pool, "farm");
        translator.awaitLine(line -> line.contains("listening on"));

        List.of("farm.rig1", "other.row2.rig2", "rig3").forEach(user -> startMiner(port, user));

        await().untilAsserted(() -> assertThat(pool.snapshot().workers())
                .allMatch(worker ->
                        worker.acceptedShares() >= SHARES && worker.account().equals("farm"))
                .extracting(WorkerSnapshot::name)
                .containsExactlyInAnyOrder("farm.rig1", "farm.row2.rig2", "farm.rig3"));
        assertThat(pool.snapshot().connections()).as("channels").isOne();
        translator.kill();
        await().untilAsserted(() -> {
            PoolSnapshot snapshot = pool.snapshot();
            assertThat(snapshot.workers()).hasSize(3).noneMatch(WorkerSnapshot::connected);
            assertThat(snapshot.workers().stream()
                            .mapToLong(worker -> Math.round(worker.activity().creditedHashes()))
                            .sum())
                    .isEqualTo(snapshot.creditedWork().lo());
        });
        awaitHealthy(pool);
    }

    private void startMiner(int port, String user) {
        StratumClient client = closeAfterTest(
                StratumClient.builder().server("127.0.0.1", port).user(user).build());
        closeAfterTest(CpuMiner.builder(client, new Sha256dProofOfWork())
                        .threads(1)
                        .hashesPerSecond(2_000)
                        .build())
                .start();
        var unused = client.start();
    }
}
