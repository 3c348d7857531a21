package io.otedama.pool.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.otedama.chain.Network;
import io.otedama.error.PoolException;
import io.otedama.internal.Directories;
import io.otedama.internal.HeldFile;
import io.otedama.node.FakeNode;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.node.rpc.JsonRpcClient;
import io.otedama.node.rpc.NodeEndpoint;
import io.otedama.node.rpc.RpcLimits;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.embed.Otedama;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.pool.testkit.CommandThread;
import io.otedama.stratum.client.StratumClient;
import io.otedama.testkit.FakeAddresses;
import io.otedama.testkit.FreePort;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag(Tags.SLOW)
class StatusCommandIT {
    private static final String ADDRESS = FakeAddresses.of(1);

    @TempDir
    Path directory;

    @Test
    void aSoloPoolShowsItsBlockAndThenAnIssueWithItsRemedyAndThenThatItIsStopped() throws Exception {
        assertThat(status("a").out()).singleElement().asString().contains("is stopped", "does not exist yet");
        try (RegtestServer node = RegtestServer.start(RegtestChain.builder().build());
                CommandThread pool = run("a", node.url(), "payout: solo")) {
            String stratum = "127.0.0.1:" + pool.awaitPort();
            assertThat(awaitScreen("a", ExitCode.OK, "all checks pass"))
                    .contains("running on ", "mining block 1", node.port() + " up, at height 0")
                    .contains("0 online", "Last block  none yet", "Owed        0 BTC");

            CommandRun.of("mine", "--pool", stratum, "--user", ADDRESS + ".rig", "--shares", "40");
            assertThat(awaitScreen("a", ExitCode.OK, "more is immature"))
                    .containsPattern("Last block  \\d+, [a-z ]+, ");
            assertThat(json("a").at("/mining/lastBlock/height").asInt()).isPositive();

            Files.writeString(settings("a"), "\nnonsense: true", StandardOpenOption.APPEND);
            assertThat(awaitScreen("a", ExitCode.FAILURE, "SETTINGS_INVALID"))
                    .contains("What to do: Run `otedama check");
            assertThat(json("a").path("issues").path(0).path("code").asText()).isEqualTo("SETTINGS_INVALID");
        }

        assertThat(status("a").exitCode()).isEqualTo(ExitCode.STOPPED);
        assertThat(status("a").out()).containsExactly("The pool in " + directory.resolve("a") + " is stopped.");
        assertThat(json("a").path("state").asText()).isEqualTo("stopped");
        assertThat(Directories.list(directory.resolve("a"), "status*")).isEmpty();
    }

    @Test
    void aHostingPoolShowsItsUpstreamItsWorkersAndWhatIsDue() throws Exception {
        try (RegtestServer node = RegtestServer.start(RegtestChain.builder().build());
                JsonRpcClient rpc = new JsonRpcClient(NodeEndpoint.parse(node.url()), RpcLimits.DEFAULT);
                Otedama upstream = Otedama.builder()
                        .node(node.url())
                        .address(FakeAddresses.of(3))
                        .listen("127.0.0.1:0")
                        .noDashboard()
                        .start();
                CommandThread pool = run("a", node.url(), """
                        wallet: %s
                        payout: pplns
                        payments: { approval: held, threshold: 1BTC }
                        upstreams: [{ name: hub, url: 'stratum+tcp://127.0.0.1:%d', user: host, paysTo: %s, pays: blocks }]
                        """.formatted(
                                node.url(),
                                upstream.stratumAddress().getPort(),
                                rpc.call("getnewaddress").asText()))) {
            try (StratumClient miner = StratumClient.builder()
                    .server("127.0.0.1", pool.awaitPort())
                    .user(ADDRESS)
                    .build()) {
                miner.start().join();
                assertThat(json("a").at("/mining/workers").asInt()).isEqualTo(1);
                pool.awaitErr("Worker '" + ADDRESS + "' logged in from 127.0.0.1");
            }
            rpc.call("generatetoaddress", 1, rpc.call("getnewaddress").asText());
            rpc.call("generatetoaddress", 101, FakeAddresses.of(3));
            succeed("ledger", "deposit", "--amount=3BTC", "--reason=test", "--to=pool:reserve", data("a"));
            succeed(
                    "ledger",
                    "correct",
                    "--from=pool:reserve",
                    "--to=" + ADDRESS,
                    "--amount=2BTC",
                    "--reason=test",
                    data("a"));
            succeed(
                    "ledger",
                    "correct",
                    "--from=pool:reserve",
                    "--to=" + FakeAddresses.of(2),
                    "--amount=0.5BTC",
                    "--reason=test",
                    data("a"));

            // The upstream may still be connecting, or catching up with the new blocks.
            await().untilAsserted(() -> assertThat(String.join("\n", status("a").out()))
                    .contains("Upstream    hub active", "Owed        2.5 BTC, of which 2 BTC is due"));
            assertThat(json("a").at("/coins/0"))
                    .hasToString("{\"ticker\":\"BTC\",\"immature\":0,\"owed\":250000000,\"due\":200000000}");
        }
    }

    @Test
    void aPoolThatWaitsForItsNodeShowsTheProgress() throws Exception {
        try (FakeNode node = new FakeNode(Network.BITCOIN_TESTNET4)) {
            node.chain().initialDownload(true);
            node.chain().headersAhead(100_000);
            try (CommandThread pool = run("a", node.url(), "payout: solo")) {
                assertThat(awaitScreen("a", ExitCode.FAILURE, "height 3 of 100003"))
                        .contains("Pool        starting");
                assertThat(pool.out()).isEmpty();
            }
        }
    }

    @Test
    void aPoolIsNotStoppedBetweenTheTwoProcessesOfAReload() throws Exception {
        Path data = Files.createDirectory(directory.resolve("a"));
        HeldFile reload = HeldFile.acquire(DataDirectory.REPLACEMENT_LOCK.in(data), PoolException::new);
        try (reload;
                RegtestServer node = RegtestServer.start(RegtestChain.builder().build());
                CommandThread status = CommandThread.start("status", "--json", data("a"))) {
            await().until(() -> Files.exists(StatusFiles.in(data).requested())
                    || !status.out().isEmpty());
            try (CommandThread pool = run("a", node.url(), "payout: solo")) {
                pool.awaitPort();
                assertThat(status.awaitExit()).isNotEqualTo(ExitCode.STOPPED);
            }
        }
    }

    @Test
    void aSimulatedPoolAndTheDemoRespondToo() throws Exception {
        try (Otedama pool = Otedama.builder()
                .simulate()
                .data(directory.resolve("a"))
                .listen("127.0.0.1:0")
                .noDashboard()
                .start()) {
            assertThat(json("a").at("/mining/chain").asText())
                    .isEqualTo(pool.pool().snapshot().network());
        }
        try (CommandThread demo =
                CommandThread.start("demo", "--listen=127.0.0.1:0", "--http=off", "--miners=0", data("b"))) {
            demo.awaitPort();
            assertThat(json("b").path("state").asText()).isIn("starting", "running");
        }
    }

    @Test
    void aFollowerIsHealthyAndNamesItsLeader() throws Exception {
        String cluster = "payout: solo\nreplica: { name: %s, members: [%s], votes: false }";
        String first = "a@127.0.0.1:" + FreePort.find();
        String key = CommandRun.of("replica", "found", data("a")).out().get(0).replaceFirst(".* ", "");
        succeed("replica", "join", data("b"), key);
        try (RegtestServer node = RegtestServer.start(RegtestChain.builder().build());
                CommandThread leader = run("a", node.url(), cluster.formatted("a", first))) {
            leader.awaitPort();
            try (CommandThread follower =
                    run("b", node.url(), cluster.formatted("b", first + ", b@127.0.0.1:" + FreePort.find()))) {
                follower.awaitLine("replica: b follows");

                assertThat(awaitScreen("b", ExitCode.OK, "cluster follower"))
                        .contains("Cluster ")
                        .doesNotContain("Owed");
                assertThat(json("b").path("state").asText()).isEqualTo("follower");
                assertThat(json("a").path("state").asText()).isEqualTo("running");
            }
        }
    }

    private CommandThread run(String name, String node, String more) throws IOException {
        Files.writeString(settings(name), """
                nodes: %s
                data: '%s'
                listen: 127.0.0.1:0
                http: off
                """.formatted(node, directory.resolve(name)) + more);
        return CommandThread.start("run", "--config", settings(name).toString());
    }

    private Path settings(String name) {
        return directory.resolve(name + ".yaml");
    }

    private String data(String name) {
        return "--data=" + directory.resolve(name);
    }

    private static void succeed(String... args) {
        CommandRun run = CommandRun.of(args);
        assertThat(run.exitCode()).as(run.err()).isZero();
    }

    private CommandRun status(String name) {
        return CommandRun.of("status", data(name));
    }

    private JsonNode json(String name) throws IOException {
        return new ObjectMapper()
                .readTree(CommandRun.of("status", "--json", data(name)).out().get(0));
    }

    private String awaitScreen(String name, int exitCode, String text) {
        AtomicReference<String> screen = new AtomicReference<>("");
        await().untilAsserted(() -> {
            CommandRun run = status(name);
            screen.set(String.join("\n", run.out()));
            assertThat(screen.get()).contains(text);
            assertThat(run.exitCode()).as(screen.get()).isEqualTo(exitCode);
        });
        return screen.get();
    }
}
