package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.chain.Address;
import io.otedama.chain.Network;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.node.rpc.JsonRpcClient;
import io.otedama.node.rpc.NodeEndpoint;
import io.otedama.node.rpc.RpcLimits;
import io.otedama.pool.embed.Otedama;
import io.otedama.pool.testkit.ApiClient;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.pool.testkit.PoolProcess;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.RecordType;
import io.otedama.storage.journal.JournalReader;
import io.otedama.testkit.FakeAddresses;
import io.otedama.testkit.FreePort;
import io.otedama.testkit.QuickJvm;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code account import} with opening balances, against the wallets of running, stopped and killed pools. */
@Tag(Tags.SLOW)
class OpeningBalancesIT {
    private final RegtestServer node =
            RegtestServer.start(RegtestChain.builder().transactionsPerBlock(0).build());
    private final ApiClient api = new ApiClient(FreePort.find());

    @TempDir
    private Path directory;

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void coinsAtAnUpstreamsAddressCoverNothingUntilTheOperatorMovesThem() throws IOException {
        String paysTo = newAddress(node);
        try (Otedama hub = Otedama.builder()
                .node(node.url())
                .address(FakeAddresses.of(1))
                .listen("127.0.0.1:0")
                .noDashboard()
                .start()) {
            Path settings =
                    settings("upstreams: [{name: hub, url: 'stratum+tcp://127.0.0.1:%d', user: farm, paysTo: %s}]"
                            .formatted(hub.stratumAddress().getPort(), paysTo));
            String file = save("name,opening balance\nacme,0.25\n");
            Otedama.builder(settings).start().close();
            fund(node, paysTo);
            assertThat(run("account", "import", file).err()).contains("has only 0 BTC confirmed");

            try (Otedama pool = Otedama.builder(settings).start()) {
                pool.payouts().runNow().join();
                assertThat(run("account", "import", file).err()).contains("50 BTC in pool:unassigned");
                succeed(
                        "ledger",
                        "correct",
                        "--from",
                        "pool:unassigned",
                        "--to",
                        "pool:fee",
                        "--amount",
                        "5000000000",
                        "--reason",
                        "funding");

                assertThat(succeed("account", "import", file))
                        .contains("total=0.25000000 fromFees=0.25000000", "Set accounts.logins");
            }
        }
    }

    @Test
    void aMergedCoinHasItsOwnFileAndWallet() throws Exception {
        try (RegtestServer merged = RegtestServer.start(RegtestChain.builder()
                .network(Network.named("namecoin-regtest").orElseThrow())
                .mergedChainId(1)
                .transactionsPerBlock(0)
                .build())) {
            Path settings = settings("merged: [{chain: namecoin-regtest, nodes: '%s', wallet: '%1$s', address: %s}]"
                    .formatted(merged.url(), newAddress(merged)));
            // A stopped pool would take a later merge-mined reward for its own, which its miners are owed.
            fund(merged, newAddress(merged));
            fund(node, newAddress(node));
            Otedama.builder(settings).start().close();
            String balances = save("name,opening balance (NMC)\nacme,7\n");
            assertThat(run("account", "import", balances).err()).contains("add --coin NMC");
            assertThat(run("account", "import", balances, "--coin", "NMC").err())
                    .contains("Import the accounts first");
            succeed("account", "import", save("name,opening balance (BTC)\nacme,1\nberg,\ncole,\n"));
            assertThat(run("account", "import", save("name,opening balance (NMC)\nacme,51\n"), "--coin", "NMC")
                            .err())
                    .contains("has only 50 NMC");

            assertThat(succeed("account", "import", balances, "--coin", "NMC")).contains("credited=1");

            try (Otedama pool = Otedama.builder(settings).start()) {
                String key = Files.readString(directory.resolve("data/first-admin-key.txt"))
                        .strip();
                assertThat(upload("name,opening balance (NMC)\nacme,7\nberg,2\n", key))
                        .contains("\"credited\":1,\"repeated\":1");
                succeed("account", "import", save("name,opening balance (NMC)\ncole,3\n"), "--coin", "NMC");
                assertThat(pool.pool().coins())
                        .extracting(coin -> coin.treasury().finances().join().payable())
                        .containsExactly(100_000_000L, 1_200_000_000L);
            }
            succeed("ledger", "verify", "--coin", "NMC");
        }
    }

    /** The pool has the smallest heap that the manual allows, and exits if that is exhausted. */
    @Test
    @Tag(Tags.LONG)
    void theLargestFileIsCreditedWholeOrNotAtAllThroughAKill() throws Exception {
        fund(node, newAddress(node));
        Path settings = settings("");
        String key;
        int rows;
        try (PoolProcess pool = start(settings)) {
            pool.awaitErr("otk_");
            key = pool.err().replaceFirst("(?s).*(otk_\\S+).*", "$1");
            rows = Integer.parseInt(
                    upload("name\n" + "a\n".repeat(100_001), key).replaceFirst("(?s).*more than (\\d+) rows.*", "$1"));
            // On a busy host the server closes the connection after a minute, and the import continues.
            CompletableFuture<String> response = new CompletableFuture<>();
            new Thread(new FutureTask<>(() -> response.complete(upload(sheet(rows), key)))).start();
            await().pollInterval(Duration.ofMillis(5))
                    .until(() -> parts() > 0
                            || response.isDone()
                            || ProcessHandle.of(pool.pid()).isEmpty());
            pool.kill();
            assertThat(parts())
                    .as(() -> response.getNow("no response") + "\n" + pool.err())
                    .isPositive();
        }
        System.out.println(rows + " rows, killed after " + parts() + " parts");

        try (PoolProcess pool = start(settings)) {
            assertThat(succeed("account", "import", save(sheet(rows))))
                    .containsAnyOf("credited=" + rows + " repeated=0", "credited=0 repeated=" + rows);
            assertThat(upload(sheet(rows), key)).contains("\"credited\":0,\"repeated\":" + rows);
            await().until(() -> api.request("GET", "miners/customer-" + rows + "/statement", "", key)
                    .body()
                    .contains("IMPORTED_BALANCE"));
            pool.terminate();
            assertThat(pool.awaitExit()).as(pool.err()).isZero();
        }
        succeed("ledger", "verify");
    }

    private static String sheet(int rows) {
        return IntStream.rangeClosed(1, rows)
                .mapToObj(i -> "customer-" + i + ";3,5%;" + FakeAddresses.of(i) + ";0,005;0,00012345\r\n")
                .collect(Collectors.joining("", "name;fee;pay to;threshold;opening balance\r\n", ""));
    }

    private static PoolProcess start(Path settings) throws Exception {
        PoolProcess pool = PoolProcess.startProgram(QuickJvm.onTestClassPath(
                "-Xmx128m",
                "-XX:+ExitOnOutOfMemoryError",
                PoolMain.class.getName(),
                "run",
                "--config",
                settings.toString()));
        pool.awaitLine(line -> line.startsWith("http: listening"));
        return pool;
    }

    private int parts() {
        int count = 0;
        try (JournalReader journal = JournalReader.open(directory.resolve("data/journal"));
                JournalCursor records = journal.readFrom(1)) {
            while (records.next()) {
                count += records.record().type() == RecordType.OPENING_BALANCES ? 1 : 0;
            }
        }
        return count;
    }

    private String upload(String file, String key) throws IOException, InterruptedException {
        String content = Base64.getEncoder().encodeToString(file.getBytes(StandardCharsets.UTF_8));
        return api.request("POST", "admin/accounts/import", "{'file':'" + content + "'}", key)
                .body();
    }

    private Path settings(String more) throws IOException {
        return Files.writeString(directory.resolve("pool.yaml"), """
                nodes: %s
                wallet: %1$s
                address: %s
                payout: pplns
                listen: 127.0.0.1:0
                http: 127.0.0.1:%d
                data: %s
                %s
                """.formatted(
                        node.url(), newAddress(node), api.port(), directory.resolve("data"), more));
    }

    private String save(String content) throws IOException {
        return Files.writeString(Files.createTempFile(directory, "accounts", ".csv"), content)
                .toString();
    }

    private CommandRun run(String... arguments) {
        return CommandRun.of(Stream.concat(
                        Stream.of(arguments),
                        Stream.of("--config", directory.resolve("pool.yaml").toString()))
                .toArray(String[]::new));
    }

    private String succeed(String... arguments) {
        CommandRun run = run(arguments);
        assertThat(run.exitCode()).as(run.err()).isZero();
        return run.out() + run.err();
    }

    private static String newAddress(RegtestServer daemon) {
        try (JsonRpcClient client = new JsonRpcClient(NodeEndpoint.parse(daemon.url()), RpcLimits.DEFAULT)) {
            return client.call("getnewaddress").asText();
        }
    }

    /** Pays an address a mature reward of 50 coins, which no pool has mined. */
    private static void fund(RegtestServer daemon, String address) {
        RegtestChain chain = daemon.chain();
        chain.mineBlock(Address.parse(address, chain.network()).script());
        byte[] anyoneCanSpend = {0x51};
        for (int i = 0; i <= Network.COINBASE_MATURITY; i++) {
            chain.mineBlock(anyoneCanSpend);
        }
    }
}
