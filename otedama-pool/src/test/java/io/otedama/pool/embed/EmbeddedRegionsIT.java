package io.otedama.pool.embed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.otedama.Pool;
import io.otedama.PoolState;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Network;
import io.otedama.chain.Target;
import io.otedama.event.PoolEvent;
import io.otedama.node.CoreNode;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.node.rpc.NodeEndpoint;
import io.otedama.pool.PoolLife;
import io.otedama.pool.check.PoolCheck;
import io.otedama.pool.check.StartCheck;
import io.otedama.pool.console.CommandOutput;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.console.StopSignal;
import io.otedama.pool.demo.DemoChain;
import io.otedama.pool.settings.PoolOptions;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.InMemoryRegionTransport;
import io.otedama.spi.MinerAuthenticator;
import io.otedama.spi.RegionTransport;
import io.otedama.test.TestMiner;
import io.otedama.testkit.Tags;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A main pool and a regional server in this JVM, with the commands that their operator uses. */
@Tag(Tags.PROCESS)
class EmbeddedRegionsIT {
    private static final String ADDRESS = DemoChain.BITCOIN_ADDRESS;
    private static final String MINER = DemoChain.ACCOUNTS.get(0);
    private static final String NEW_ADDRESS = DemoChain.ACCOUNTS.get(1);
    private static final String FREE_PORT = "127.0.0.1:0";
    private static final Duration PATIENCE = Duration.ofSeconds(90);

    private final InMemoryRegionTransport transport = new InMemoryRegionTransport();
    private final RegtestServer node =
            RegtestServer.start(RegtestChain.builder().bits(0x2000ffff).build());
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final PrintStream stream = new PrintStream(printed, true, StandardCharsets.UTF_8);
    private final CommandOutput output = new CommandOutput(stream, stream, false);

    @TempDir
    private Path directory;

    @AfterEach
    void closeNode() {
        node.close();
    }

    private String keyOf(String name) {
        return Otedama.regionKey(directory.resolve(name).resolve("region.key"));
    }

    private OtedamaBuilder pool(String name) {
        return Otedama.builder()
                .node(node.url())
                .listen(FREE_PORT)
                .noDashboard()
                .data(directory.resolve(name))
                .difficulty(Difficulty.powerOfTwoFor(Target.ofCompact(0x200fffff), 1))
                .regionTransport(transport);
    }

    private OtedamaBuilder mainPool() {
        return pool("main").address(ADDRESS).payout("pplns").regions(r -> r.server("eu1", keyOf("eu1")));
    }

    private OtedamaBuilder server() {
        return pool("eu1").region(r -> r.name("eu1").mainKey(keyOf("main")));
    }

    private void mine(Otedama server, String password, int shares) {
        try (TestMiner miner = new TestMiner(node.chain(), server.stratumAddress(), MINER, password)) {
            miner.mineShares(shares);
        }
    }

    private static void awaitBooked(Otedama main, long shares) {
        await().atMost(PATIENCE).until(() -> main.pool().regions().get(0).bookedShares() == shares);
    }

    private CommandRun command(String data, String... words) {
        return CommandRun.of(Stream.concat(
                        Stream.of(words),
                        Stream.of("--data", directory.resolve(data).toString()))
                .toArray(String[]::new));
    }

    private String printed() {
        return printed.toString(StandardCharsets.UTF_8);
    }

    @Test
    void serverRestartsWithNewSettingsAndKeepsItsPortsAndListeners() {
        CompletableFuture<PoolEvent.BlockFound> found = new CompletableFuture<>();
        try (Otedama server = server().dashboard(0)
                .sv2(FREE_PORT)
                .port(FREE_PORT, port -> {})
                .on(PoolEvent.BlockFound.class, found::complete)
                .build()) {
            try (Otedama main = mainPool().start()) {
                mine(server.start(), "x", 2);
                awaitBooked(main, 2);
            }
            Pool first = server.pool();
            List<Object> ports = List.of(server.stratumAddresses(), server.sv2Address(), server.dashboardUrl());

            try (Otedama main = mainPool()
                    .address(NEW_ADDRESS)
                    .minerPassword("new-password")
                    .start()) {
                await().atMost(PATIENCE).until(() -> {
                    assertThat(server.health().live()).isTrue();
                    return !server.pool().equals(first) && server.dashboardUrl().isPresent();
                });
                assertThat(List.<Object>of(server.stratumAddresses(), server.sv2Address(), server.dashboardUrl()))
                        .isEqualTo(ports);
                assertThatThrownBy(() -> mine(server, "x", 1)).hasMessageContaining("cannot mine");
                try (TestMiner miner = new TestMiner(node.chain(), server.stratumAddress(), MINER, "new-password")) {
                    miner.mineBlock();
                }

                assertThat(found).succeedsWithin(PATIENCE);
                await().atMost(PATIENCE)
                        .until(() -> main.pool()
                                .coins()
                                .get(0)
                                .balance(MINER)
                                .filter(balance -> balance.immature() > 0)
                                .isPresent());
            }
        }
    }

    @Test
    void serverWithANodeObjectFailsWhenTheSettingsChange() {
        try (Otedama server = server().node(CoreNode.builder()
                        .endpoint(NodeEndpoint.parse(node.url()))
                        .build())
                .build()) {
            try (Otedama main = mainPool().start()) {
                mine(server.start(), "x", 1);
                awaitBooked(main, 1);
            }
            try (Otedama main = mainPool().address(NEW_ADDRESS).start()) {
                assertThat(server.termination()).succeedsWithin(PATIENCE).isEqualTo(PoolState.FAILED);
                try (Otedama next = server().start()) {
                    mine(next, "x", 1);
                }
                awaitBooked(main, 2);
            }
        }
    }

    @Test
    void savedCopyServesAStartWithoutTheMainPoolAndDoesNotBlockANewLogin() {
        try (Otedama main = mainPool().start();
                Otedama server = server().start()) {
            mine(server, "x", 1);
            awaitBooked(main, 1);
        }
        try (Otedama server = server().start()) {
            mine(server, "x", 1);
            StartCheck.require(server().options().load(), key -> key);
            assertThatThrownBy(server()::start).hasMessageContaining("in use");
        }
        try (Otedama main =
                        mainPool().authenticator(MinerAuthenticator.everybody()).start();
                Otedama server =
                        server().authenticator(MinerAuthenticator.everybody()).start()) {
            mine(server, "x", 1);
            awaitBooked(main, 3);
        }
    }

    @Test
    void embeddedServerGivesUpAfterTheStartTimeoutAndReleasesItsDirectory() {
        OtedamaBuilder impatient = server().startTimeout(Duration.ofSeconds(1));

        assertThatThrownBy(impatient::start)
                .hasMessageContaining("regions.servers")
                .hasMessageContaining(keyOf("eu1"));
        transport.setAvailable(false);
        assertThatThrownBy(impatient::start).hasMessageContaining("switched off");
    }

    @Test
    void runKeepsWaitingAndServesProbesUntilItIsStopped() throws Exception {
        PoolOptions options =
                server().startTimeout(Duration.ofSeconds(1)).dashboard(0).options();
        StopSignal stop = new StopSignal();
        FutureTask<Integer> run =
                new FutureTask<>(() -> new PoolLife(options.load(), options, output, stop).run(() -> {}));
        new Thread(run).start();
        try {
            await().atMost(PATIENCE).until(() -> printed().matches("(?s).*http: listening on \\S+\\R"));
            String url = printed().replaceFirst("(?s).*http: listening on (\\S+)\\R", "http://$1");

            assertThat(status(url + "/health/live")).isEqualTo(200);
            assertThat(status(url + "/health/ready")).isEqualTo(503);
        } finally {
            stop.request();
            assertThat(run).succeedsWithin(PATIENCE).isEqualTo(ExitCode.OK);
        }
    }

    private static int status(String url) throws IOException {
        HttpURLConnection connection =
                (HttpURLConnection) URI.create(url).toURL().openConnection();
        try {
            return connection.getResponseCode();
        } finally {
            connection.disconnect();
        }
    }

    private void check(OtedamaBuilder builder) {
        new PoolCheck(builder.options(), output).run();
    }

    @Test
    void checkComparesAServerWithItsMainPoolWithoutDisturbingIt() {
        assertThatThrownBy(() -> check(server())).hasMessageContaining("region.keyFile");
        try (Otedama main = mainPool().start();
                Otedama server = server().start();
                RegtestServer litecoin = RegtestServer.start(
                        RegtestChain.builder().network(Network.LITECOIN_REGTEST).build())) {
            check(mainPool());
            check(server().merged("namecoin-regtest", coin -> coin.node(node.url())));
            assertThat(printed())
                    .contains(
                            "check: regions servers=1 key=" + keyOf("main"),
                            "check: region eu1 chain=bitcoin-regtest address=" + ADDRESS,
                            "the main pool does not mine namecoin-regtest");
            assertThatThrownBy(() -> check(server().authenticator(MinerAuthenticator.everybody())))
                    .hasMessageContaining("no login plug-in");
            assertThatThrownBy(() -> check(server().set("nodes", litecoin.url())))
                    .hasMessageContaining("the main pool mines bitcoin-regtest");

            mine(server, "x", 1);
            awaitBooked(main, 1);
            assertThat(main.health().components())
                    .noneMatch(health -> health.cause().contains("regional"));
            assertThatThrownBy(() -> check(server().region(r -> r.name("eu2")).startTimeout(Duration.ofSeconds(1))))
                    .hasMessageContaining("no valid reply")
                    .hasMessageContaining("belongs to regional server eu1");
        }
    }

    @Test
    void checkRequiresGetblockOfAMainPoolsNodes() {
        node.forbid(Set.of("getblock"));

        assertThatThrownBy(() -> check(mainPool())).hasMessageContaining("may not call getblock");
    }

    @Test
    void checkWarnsThatAServerHasWorkedForAnotherLedger() {
        try (Otedama main = mainPool().start();
                Otedama server = server().start()) {
            mine(server, "x", 1);
            awaitBooked(main, 1);
            check(server());
            assertThat(printed()).doesNotContain("another ledger");
        }
        try (Otedama other = mainPool().data(directory.resolve("other")).start()) {
            check(server().region(r -> r.mainKey(keyOf("other"))));
            assertThat(printed()).contains("another ledger");
            assertThat(other.pool().regions().get(0).bookedShares()).isZero();
        }
    }

    @Test
    void aServerThatIsStillConnectingDoesNotBlameItsMainPool() {
        RegionTransport.Endpoint connecting = new RegionTransport.Endpoint() {
            @Override
            public CompletableFuture<?> send(String server, byte[] message) {
                return CompletableFuture.failedFuture(new IOException("not connected"));
            }

            @Override
            public byte[] poll() {
                return null;
            }

            @Override
            public ComponentHealth health() {
                return ComponentHealth.up("kafka", "connecting").with("connected", false);
            }

            @Override
            public void close() {}
        };
        OtedamaBuilder slow = server().startTimeout(Duration.ofSeconds(1)).regionTransport(new RegionTransport() {
            @Override
            public Endpoint openMain(long sinceMillis) {
                return connecting;
            }

            @Override
            public Endpoint openServer(String server) {
                return connecting;
            }
        });

        assertThatThrownBy(slow::start)
                .hasMessageContaining("still connecting")
                .hasMessageNotContaining("regions.servers");
    }

    @Test
    void planWarnsIfTheRunningMainPoolCannotBeAsked() throws IOException {
        Otedama main = mainPool().start();
        try (main) {
            Path requests = directory.resolve("main/requests");
            Files.move(requests, requests.resolveSibling("moved"));
            Files.createFile(requests);

            CommandRun plan = command("main", "payout", "plan");

            assertThat(plan.exitCode()).as(plan.err()).isZero();
            assertThat(plan.err()).contains("could not be asked");
        }
    }

    @Test
    void planWaitsUntilTheServersCanReportASecondMainPool() {
        transport.setAvailable(false);
        Otedama main = mainPool().start();
        try (main) {
            assertThat(command("main", "payout", "plan").err()).contains("whether a second main pool is running");
        }
        assertThat(command("main", "payout", "plan").exitCode()).isZero();
    }

    @Test
    void commandsKnowWhichSideHasTheLedger() {
        assertThat(command("eu1", "regions", "key").out()).containsExactly(keyOf("eu1"));
        try (Otedama main = mainPool().start();
                Otedama server = server().start()) {
            mine(server, "x", 1);
            awaitBooked(main, 1);
            assertThat(command("main", "regions", "accept-loss", "eu1").out())
                    .containsExactly("accept-loss: server=eu1 from=none until=none recorded=true");
        }
        assertThat(command("main", "regions", "accept-loss", "eu2").err()).contains("Use one of eu1");
        assertThat(command("main", "regions", "accept-loss", "eu1").exitCode()).isZero();
        assertThat(command("main", "regions", "accept-loss", "eu1", "--json").out())
                .containsExactly("{\"server\":\"eu1\",\"fromMillis\":0,\"until\":0,\"untilMillis\":0}");
        assertThat(command("main", "journal", "tail", "--from", "1").out())
                .anyMatch(line -> line.contains("remoteSequence="));
        for (String words : List.of(
                "ledger show",
                "ledger withdraw --amount 1 --reason x",
                "account create alice",
                "payout run",
                "payout plan",
                "regions accept-loss eu1")) {
            assertThat(command("eu1", words.split(" ")).err())
                    .as(words)
                    .contains("regional server eu1", "on the main pool");
        }
        assertThat(command("eu1", "ledger", "verify").exitCode()).isZero();

        String backup = directory.resolve("backup").toString();
        assertThat(command("eu1", "backup", backup).exitCode()).isZero();
        assertThat(command("restored", "restore", backup).exitCode()).isZero();
        assertThat(keyOf("restored")).isEqualTo(keyOf("eu1"));
    }
}
