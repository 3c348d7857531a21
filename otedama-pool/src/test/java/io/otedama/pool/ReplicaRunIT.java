package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.pool.testkit.CommandThread;
import io.otedama.pool.testkit.TestMiner;
import io.otedama.pow.Sha256dProofOfWork;
import io.otedama.storage.journal.Durability;
import io.otedama.testkit.FreePort;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URL;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the node that bootstraps a cluster. {@link ReplicaPoolIT} tests several nodes together. */
@Tag(Tags.PROCESS)
class ReplicaRunIT {
    private static final String ADDRESS = "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080";

    @TempDir
    Path directory;

    @Test
    void firstNodeRunsThePoolAndOwnsItsJournalExclusively() throws Exception {
        RegtestChain chain = RegtestChain.builder().bits(0x1f00ffff).build();
        String data = directory.resolve("data").toString();
        int http = FreePort.find();
        try (RegtestServer node = RegtestServer.start(chain)) {
            String alone = """
                    nodes: %s
                    address: %s
                    data: %s
                    listen: 127.0.0.1:0
                    http: 127.0.0.1:%d
                    """.formatted(node.url(), ADDRESS, data, http);
            Path own = Files.writeString(directory.resolve("alone.yaml"), alone);
            String clusterNode = "a@127.0.0.1:" + FreePort.find();
            Path shared = Files.writeString(
                    directory.resolve("shared.yaml"),
                    alone + "replica: { name: a, members: [" + clusterNode + "], votes: false }\n");
            CommandRun early = CommandRun.of("run", "--config", shared.toString());
            assertThat(early.exitCode()).isEqualTo(ExitCode.CONFIGURATION);
            assertThat(early.err()).contains("has no cluster key in " + data);

            List<String> join =
                    CommandRun.of("replica", "found", "--data", data).out();
            assertThat(join).singleElement().asString().matches("otedama-pool replica join --data \\S+ [0-9a-f]{64}");
            try (CommandThread run = CommandThread.start("run", "--config", shared.toString())) {
                int port = run.awaitPort();
                assertThat(run.out())
                        .filteredOn(line -> !line.startsWith("http: "))
                        .startsWith("replica: a follows", "replica: a leads");
                assertTheJournalIsNotFsyncedPerBatch(run, http);
                try (TestMiner miner = new TestMiner(port, new Sha256dProofOfWork())) {
                    miner.start();
                    assertThat(chain.awaitHeight(1, Duration.ofMinutes(5))).isTrue();
                }
                followWithAWrongAddress(node, clusterNode, join.get(0).replaceFirst(".* ", ""));
                run.terminate();
                assertThat(run.awaitExit()).as(run.err()).isZero();
            }
            assertStandaloneAccessIsRejected(own, data);
        }
    }

    /** The Raft log is already fsynced, and a second fsync would only delay each response. */
    private static void assertTheJournalIsNotFsyncedPerBatch(CommandThread leader, int http) throws Exception {
        leader.awaitErr("otk_");
        String key = leader.err().replaceFirst("(?s).*(otk_\\S+).*", "$1");
        String health = await().atMost(Duration.ofMinutes(5))
                // The port closes briefly while the pool's HTTP server replaces the follower's.
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> health(http, key), text -> text.contains("durableSequence"));
        assertThat(health).contains("journal, " + Durability.OPERATING_SYSTEM);
    }

    private static String health(int http, String key) throws IOException {
        URLConnection request =
                URI.create("http://127.0.0.1:" + http + "/health/live").toURL().openConnection();
        request.setRequestProperty("Authorization", "Bearer " + key);
        try (InputStream response = request.getInputStream()) {
            return new String(response.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /**
     * A follower with an invalid payout address reports the problem while another node leads. It does so after twice
     * its {@code startTimeout}.
     */
    private void followWithAWrongAddress(RegtestServer node, String leader, String key) throws Exception {
        String data = directory.resolve("b").toString();
        int http = FreePort.find();
        Path settings = Files.writeString(
                directory.resolve("b.yaml"), """
                nodes: %s
                address: ltc1qw508d6qejxtdg4y5r3zarvary0c5xw7kgmn4n9
                data: %s
                http: 127.0.0.1:%d
                startTimeout: 11
                replica: { name: b, members: [%s, b@127.0.0.1:%d], votes: false }
                """.formatted(node.url(), data, http, leader, FreePort.find()));
        assertThat(CommandRun.of("replica", "join", "--data", data, key).exitCode())
                .isZero();
        try (CommandThread follower = CommandThread.start("run", "--config", settings.toString())) {
            follower.awaitLine(line -> line.startsWith("http: listening on "));
            URL health = URI.create("http://127.0.0.1:" + http + "/health/live").toURL();
            await().atMost(Duration.ofMinutes(5)).untilAsserted(() -> {
                try (InputStream response = health.openStream()) {
                    assertThat(response)
                            .asString(StandardCharsets.UTF_8)
                            .contains("a cluster node could not run the pool");
                }
            });
            assertThat(follower.err()).contains("could not lead now; checking again: address: ");
        }
    }

    private static void assertStandaloneAccessIsRejected(Path settings, String data) {
        CommandRun standalone = CommandRun.of("run", "--config", settings.toString());
        assertThat(standalone.exitCode()).isEqualTo(ExitCode.FAILURE);
        assertThat(standalone.err()).contains("is replicated by a cluster");
        assertThat(CommandRun.of(
                                "ledger",
                                "correct",
                                "--data",
                                data,
                                "--from",
                                "pool:fee",
                                "--to",
                                ADDRESS,
                                "--reason",
                                "test")
                        .err())
                .contains("is replicated by a cluster");
    }
}
