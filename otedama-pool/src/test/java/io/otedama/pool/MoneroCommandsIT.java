package io.otedama.pool;

import static io.otedama.monero.testkit.MoneroSamples.ALICE;
import static io.otedama.monero.testkit.MoneroSamples.POOL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.monero.randomx.RandomX;
import io.otedama.monero.testkit.MoneroPrograms;
import io.otedama.monero.testkit.Monerod;
import io.otedama.monero.testkit.RandomXMiner;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.pool.testkit.CommandThread;
import io.otedama.testkit.ClosedPort;
import io.otedama.testkit.FreePort;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The runnable pool with {@code family: monero}. */
class MoneroCommandsIT {
    private static final int DIFFICULTY = 4;

    @TempDir
    private Path directory;

    private String settings(Object node, String more) throws IOException {
        return Files.writeString(
                        directory.resolve("pool.yaml"), """
                    nodes: %s
                    address: %s
                    listen: 127.0.0.1:0
                    http: 127.0.0.1:0
                    data: %s
                    %s
                    """.formatted(node, POOL, directory.resolve("data"), more))
                .toString();
    }

    @Test
    @Tag(Tags.DAEMON)
    void aBlockIsCheckedMinedAndShownWithTwelveDecimals() throws Exception {
        try (RandomX randomX = MoneroPrograms.randomX();
                Monerod daemon = new Monerod(directory.resolve("monerod"), DIFFICULTY, Map.of())) {
            daemon.generate(1, POOL);
            String unwritten = directory.resolve("init.yaml").toString();
            assertThat(CommandRun.of(
                                    "init",
                                    "--yes",
                                    "--config",
                                    unwritten,
                                    "--listen",
                                    "127.0.0.1:" + FreePort.find(),
                                    "--http",
                                    "off",
                                    "--node",
                                    daemon.url().toString())
                            .err())
                    .contains("belongs to a monero daemon", "docs/guides/monero.md");
            String config = settings(daemon.url(), "family: monero\npayout: solo:direct=no\ndifficulty: 1");

            CommandRun check = CommandRun.of("check", "--config", config);
            assertThat(check.out()).as(check.err()).hasSize(2).endsWith("check: ok");
            assertThat(check.out().get(0)).contains("chain=monero-regtest height=1 algorithm=randomx work=yes");

            try (CommandThread pool = CommandThread.start("run", "--config", config);
                    RandomXMiner miner = new RandomXMiner(pool.awaitPort(), randomX)) {
                assertThat(miner.login(ALICE + ".rig")).isEqualTo("OK");
                assertThat(miner.submit(miner.find(share -> share.solves(DIFFICULTY))))
                        .isEqualTo("OK");
                miner.awaitJob(3);
                long units = daemon.call("get_last_block_header", Map.of())
                        .at("/block_header/reward")
                        .asLong();
                String reward = BigDecimal.valueOf(units, 12).toPlainString();

                await().untilAsserted(() -> assertThat(CommandRun.of("ledger", "show", "--config", config)
                                .out())
                        .anyMatch(row -> row.startsWith(ALICE) && row.contains(reward)));
                await().until(() -> pool.err().contains("found block 2"));
                URI api = URI.create("http://" + pool.awaitLine("http: listening on ") + "/api/v1/pool");
                assertThat(HttpClient.newHttpClient()
                                .send(HttpRequest.newBuilder(api).build(), BodyHandlers.ofString())
                                .body())
                        .contains("\"decimals\":12", "\"XMR\"", "\"networkDifficulty\":\"" + DIFFICULTY + "\"");
                assertThat(pool.err()).doesNotContain("secret", "Post-startup");
            }
            CommandRun verify = CommandRun.of("ledger", "verify", "--config", config);
            assertThat(verify.exitCode()).as(verify.err()).isZero();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        monero            | sv2: 127.0.0.1:0                      | sv2                | Stratum V2
        monero            | federation: {name: a}                 | federation         | peer pools
        monero            | merged: [{chain: dogecoin}]           | merged             | merged mining
        monero            | payout: tides                         | payout             | tides:direct=no
        monero            | payout: solo                          | payout             | solo:direct=no
        monero:mode=quick | payout: prop                          | family.monero.mode | light, fast
        monero:speed=1    | payout: prop                          | family.monero.speed | library, mode
        minero            | payout: prop                          | family             | monero
        """)
    void unsupportedMoneroSettingsAreRejectedWithAReason(String family, String line, String key, String reason)
            throws IOException {
        CommandRun check =
                CommandRun.of("check", "--config", settings(ClosedPort.address(), "family: " + family + "\n" + line));

        assertThat(check.exitCode()).isEqualTo(2);
        assertThat(check.err().lines()).anyMatch(problem -> problem.contains(key + ": ") && problem.contains(reason));
    }

    @Test
    void reportsDataDirectoryPathThatIsAFile() throws IOException {
        Path file = Files.createFile(directory.resolve("data"));
        try (ServerSocket node = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String config = settings("127.0.0.1:" + node.getLocalPort(), "family: monero");

            CommandRun run = CommandRun.of("run", "--config", config);

            assertThat(run.err()).contains(file + " is not a directory").doesNotContain("Exception");
            assertThat(run.exitCode()).isEqualTo(2);
        }
    }

    @Test
    void moneroAddressWithoutTheFamilySuggestsTheSetting() throws IOException {
        CommandRun check = CommandRun.of("check", "--config", settings(ClosedPort.address(), ""));

        assertThat(check.err()).contains("Set family to monero");
    }

    @Test
    void aMistypedAddressIsTheOnlyProblemThatCheckReports() throws IOException {
        try (Socket unreachable = new Socket()) {
            unreachable.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            String config = settings("http://user:secret@127.0.0.1:" + unreachable.getLocalPort(), "family: monero");

            CommandRun check = CommandRun.of("check", "--config", config, "--address", POOL.substring(0, 94));

            assertThat(check.out()).as(check.err()).containsExactly("check: problems=1");
        }
    }
}
