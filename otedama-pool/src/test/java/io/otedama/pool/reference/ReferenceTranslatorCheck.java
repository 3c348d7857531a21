package io.otedama.pool.reference;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.PoolSnapshot;
import io.otedama.WorkerSnapshot;
import io.otedama.account.Account;
import io.otedama.metrics.Fleet;
import io.otedama.pool.embed.Otedama;
import io.otedama.pool.testkit.PoolProcess;
import io.otedama.pow.Sha256dProofOfWork;
import io.otedama.spi.UpstreamVerdict;
import io.otedama.stratum.client.CpuMiner;
import io.otedama.stratum.client.StratumClient;
import io.otedama.testkit.FreePort;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Stratum V1 miners behind the reference translator, which names them with extension 0x0002. */
@Tag(Tags.MANUAL)
@Tag(Tags.SV2_REFERENCE)
class ReferenceTranslatorCheck extends ReferenceRig {
    private static final int SHARES = 10;

    @Test
    void threeMinersAppearAsThreeWorkersOfTheTranslatorsAccount() throws Exception {
        Otedama pool = closeAfterTest(poolBuilder().sv2("127.0.0.1:0").start());
        int port = FreePort.find();
        PoolProcess translator = programs.startTranslator(port, pool, "farm", aggregatingRecipe());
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

    @Test
    void theManualsRecipeMinesAtAHostingPoolAndKeepsTheNamesAcrossAReconnection() throws Exception {
        Otedama pool = startHostingPool();
        int port = FreePort.find();
        programs.startTranslator(port, pool, "farm", recipe()).awaitLine(line -> line.contains("listening on"));
        StratumClient first = startMiner(port, "farm.rig1");
        startMiner(port, "farm.rig2");
        await().until(() -> sharesOf(pool, "farm.rig1") >= SHARES && sharesOf(pool, "farm.rig2") >= SHARES);

        first.close();
        await().until(() -> pool.snapshot().connections() == 1);
        long before = sharesOf(pool, "farm.rig1");
        startMiner(port, "farm.rig1");
        StratumClient asleep = closeAfterTest(StratumClient.builder()
                .server("127.0.0.1", port)
                .user("farm.asleep")
                .build());
        var unused = asleep.start();

        await().until(() -> asleep.currentJob() != null && sharesOf(pool, "farm.rig1") >= before + SHARES);
        assertThat(pool.snapshot().workers())
                .allMatch(WorkerSnapshot::connected)
                .extracting(WorkerSnapshot::name)
                .containsExactlyInAnyOrder("farm.rig1", "farm.rig2");
        await().until(() -> pool.pool().sources().get(0).count(UpstreamVerdict.ACCEPTED) > 0);
    }

    @Test
    void aHostingPoolGivesTheRecipeAsTheRemedyForAggregation() throws Exception {
        Otedama pool = startHostingPool();
        Fleet fleet = pool.pool().fleet().orElseThrow();

        // The translator exits each time, and a service manager would start it again.
        await().pollInSameThread()
                .pollInterval(Duration.ofSeconds(5))
                .atMost(Duration.ofMinutes(2))
                .until(() -> {
                    int port = FreePort.find();
                    PoolProcess translator = programs.startTranslator(port, pool, "farm", aggregatingRecipe());
                    translator.awaitLine(line -> line.contains("listening on"));
                    StratumClient miner = startMiner(port, "farm.rig1");
                    translator.awaitLine(line -> line.contains("min-extranonce-size-too-large"));
                    miner.close();
                    return !fleet.rejectedLogins().isEmpty();
                });

        assertThat(fleet.rejectedLogins().get(0).reason())
                .contains(recipe().lines().toList());
    }

    private Otedama startHostingPool() {
        Otedama upstream = closeAfterTest(poolBuilder().start());
        Otedama pool = closeAfterTest(poolBuilder()
                .data(directory.resolve("hosting"))
                .sv2("127.0.0.1:0")
                .set("accounts.logins", "names")
                .upstream(
                        "hub",
                        hub -> hub.url("stratum+tcp://127.0.0.1:"
                                        + upstream.stratumAddress().getPort())
                                .user("company"))
                .start());
        pool.pool().accounts().put(Account.named("farm")).join();
        return pool;
    }

    private static String recipe() throws IOException {
        String page = Files.readString(Path.of("../docs/reference/stratum.md"));
        return Pattern.compile("(?s)```toml\\R(.*?)```")
                .matcher(page)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }

    private static String aggregatingRecipe() throws IOException {
        return recipe().replace("aggregate_channels = false", "aggregate_channels = true");
    }

    private static long sharesOf(Otedama pool, String name) {
        return pool.snapshot().workers().stream()
                .filter(worker -> worker.name().equals(name))
                .mapToLong(WorkerSnapshot::acceptedShares)
                .sum();
    }

    private StratumClient startMiner(int port, String user) {
        StratumClient client = closeAfterTest(
                StratumClient.builder().server("127.0.0.1", port).user(user).build());
        closeAfterTest(CpuMiner.builder(client, new Sha256dProofOfWork())
                        .threads(1)
                        .hashesPerSecond(2_000)
                        .build())
                .start();
        var unused = client.start();
        return client;
    }
}
