package io.otedama.pool.signer.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.node.rpc.JsonRpcClient;
import io.otedama.node.rpc.NodeEndpoint;
import io.otedama.node.rpc.RpcLimits;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.pool.testkit.CommandThread;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SignerCommandsTest {
    private static final String ALICE = "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080";
    private static final String BOB = "mipcBbFg9gMiCh81Kj8tqqdgoZub1ZJRfn";
    private static final String LISTENING = "signer: listening on ";

    private final RegtestChain chain = RegtestChain.builder().build();
    private final RegtestServer node = RegtestServer.start(chain);
    private final Map<String, String> settings = new LinkedHashMap<>();

    @TempDir
    Path directory;

    @BeforeEach
    void describeSigner() {
        settings.putAll(Map.of(
                "wallet",
                node.url(),
                "listen",
                "127.0.0.1:0",
                "data",
                directory.resolve("signer").toString(),
                "dailyLimit",
                "70000"));
    }

    @AfterEach
    void closeNode() {
        node.close();
        chain.close();
    }

    private String[] line(String... words) throws IOException {
        Path file = Files.write(
                directory.resolve("signer.yaml"),
                settings.entrySet().stream()
                        .map(key -> key.getKey() + ": " + key.getValue())
                        .toList());
        return Stream.of(List.of("signer"), List.of(words), List.of("--config=" + file))
                .flatMap(List::stream)
                .toArray(String[]::new);
    }

    private List<String> succeed(String... words) throws IOException {
        CommandRun run = CommandRun.of(line(words));
        assertThat(run.exitCode()).as(run.err()).isZero();
        return run.out();
    }

    private String errorOf(String... words) throws IOException {
        CommandRun run = CommandRun.of(line(words));
        assertThat(run.exitCode()).isNotZero();
        return run.err();
    }

    @Test
    void initLogsInWithACookieAndOverwritesNothing() throws IOException {
        Path cookie = Files.writeString(directory.resolve(".cookie"), node.user() + ":" + node.password());
        settings.put("wallet", "{url: '" + node.endpoint() + "', cookie: '" + cookie + "'}");
        assertThat(errorOf("run")).contains("signer init");

        assertThat(succeed("init").get(0)).startsWith("signer: chain=bitcoin-regtest budget=70000 exposure=0 ");
        String key = Files.readString(directory.resolve("signer/wallet.key"));

        assertThat(errorOf("init")).contains("signer.log");
        assertThat(directory.resolve("signer/wallet.key")).hasContent(key);
    }

    @ParameterizedTest
    @CsvSource({
        "dailyLimit, ~, dailyLimit: is missing",
        "dailyLimit, 0, dailyLimit: is 0",
        "dailyLimit, 0.02, base units",
        "dailyLimit, 0.02 LTC, dailyLimit: ",
        "dailyLimt, 5, Did you mean dailyLimit?",
        "listen, 3360, has no host",
        "data, ~, data: is missing",
        "wallet, ~, wallet: is missing",
        "income, bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4, income[0]: ",
        "notify, somebody, notify[0].to: is not a URL",
        "chains, missing.txt, missing.txt"
    })
    void invalidSettingsCreateNothing(String key, String value, String message) throws IOException {
        settings.put(key, value);

        assertThat(errorOf("init")).contains(message);
        assertThat(directory.resolve("signer")).doesNotExist();
    }

    @Test
    void amountsMayHaveTheirTickerQuotedOrNot() throws IOException {
        settings.put("dailyLimit", "0.02 BTC");
        assertThat(succeed("init").get(0)).contains(" budget=2000000 ");

        assertThat(succeed("allow", ALICE + "=0.5 BTC", "--reference", "a"))
                .containsExactly("signer: allowed=50000000");
        assertThat(succeed("allow", ALICE + "=0.5", "BTC", BOB + "=7", "--reference", "b"))
                .containsExactly("signer: allowed=50000007");
        assertThat(errorOf("allow", ALICE + "=1", "LTC", "--reference", "c")).contains("LTC");
        assertThat(succeed("move", ALICE + "=1", "BTC", "--to", BOB + "=0.75", "BTC", "--reference", "d"))
                .containsExactly("signer: moved=75000000 revoked=25000000");
        assertThat(errorOf("move", BOB + "=5/abc:5", "--reference", "e")).contains("maturing part");
        assertThat(succeed("status"))
                .filteredOn(line -> line.startsWith("allowance"))
                .containsExactly("allowance: " + BOB + "=75000007");
    }

    @Test
    void allowIsSafeToRepeatAndStatusNeedsNoNode() throws IOException {
        succeed("init");
        Path list = Files.writeString(
                directory.resolve("list.csv"),
                "\ufeff# agreed\r\n\"" + ALICE + "\";\"500\"\r\n;\r\n" + BOB + " = 20 # by phone\r\n",
                StandardCharsets.UTF_16LE);

        assertThat(succeed("allow", "@" + list, "--reference", "paid")).containsExactly("signer: allowed=520");
        assertThat(succeed("allow", "@" + list, "--reference", "paid")).containsExactly("signer: allowed=0");
        succeed("allow", BOB + "=100", "--from", ALICE, "--reference", "moved");
        node.close();

        assertThat(succeed("status")).endsWith("allowance: " + ALICE + "=400", "allowance: " + BOB + "=120");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                BOB,
                BOB + "=0.5",
                BOB + "=-1",
                BOB + "=0",
                BOB + "=1,500",
                BOB + "=1,500,500",
                BOB + "=5 LTC",
                BOB + "=9999999999999999999",
                BOB + "x=1",
                "BCRT1QW508D6QEJXTDG4Y5R3ZARVARY0C5XW7KYGT080=1",
                "--from " + BOB
            })
    void oneInvalidLineAllowsNothing(String invalid) throws IOException {
        List<String> before = succeed("init");
        Path list = Files.write(directory.resolve("list.txt"), List.of(ALICE + "=5", invalid));

        assertThat(errorOf("allow", "@" + list, "--reference", "a")).contains("list.txt line 2: ");
        assertThat(succeed("status")).isEqualTo(before);
    }

    @Test
    @Tag(Tags.SLOW)
    void notifiesItsOwnRecipientOfAStartWithOutdatedData() throws Exception {
        List<String> bodies = new CopyOnWriteArrayList<>();
        HttpServer webhook = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        webhook.createContext("/", exchange -> {
            bodies.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        settings.put("notify", "http://127.0.0.1:" + webhook.getAddress().getPort());
        succeed("init");
        Path log = directory.resolve("signer/signer.log");
        byte[] outdated = Files.readAllBytes(log);
        succeed("allow", BOB + "=1", "--reference", "a");
        Files.write(log, outdated);
        webhook.start();
        try (CommandThread signer = CommandThread.start(line("run"))) {
            signer.awaitLine(LISTENING);

            await().untilAsserted(() ->
                    assertThat(String.join("", bodies)).contains("signer-report", "signer-alarm", "bitcoin-regtest: "));
        } finally {
            webhook.stop(0);
        }
    }

    @Test
    @Tag(Tags.SLOW)
    void checkPassesThroughTheSignerUntilItsKeyIsReplaced() throws Exception {
        succeed("init");
        copyKey();
        assertThat(check("").out()).endsWith("check: ok");

        Files.delete(directory.resolve("signer/wallet.key"));

        assertThat(check("").err()).contains("wallet: ", "walletKey");
    }

    @Test
    @Tag(Tags.SLOW)
    void checkNamesAnUpstreamWhoseIncomeTheSignerLacks() throws Exception {
        succeed("init");
        copyKey();
        try (JsonRpcClient wallet = new JsonRpcClient(NodeEndpoint.parse(node.url()), RpcLimits.DEFAULT)) {
            String paysTo = wallet.call("getnewaddress").asText();
            // The signer's port serves as an upstream that fails at once, which is a separate problem.
            String upstreams = "upstreams: [{name: own}, {name: big, url: 'SIGNER', user: u, paysTo: " + paysTo + "}]";
            assertThat(check(upstreams).err()).contains("upstreams[1].paysTo: is not an income address");

            settings.put("income", paysTo);

            assertThat(check(upstreams).err()).doesNotContain("paysTo", "wallet: ");
        }
    }

    private void copyKey() throws IOException {
        Files.copy(
                directory.resolve("signer/wallet.key"),
                directory.resolve("copy.key"),
                StandardCopyOption.COPY_ATTRIBUTES);
    }

    /** Checks a pool while the signer runs. */
    private CommandRun check(String moreSettings) throws Exception {
        try (CommandThread signer = CommandThread.start(line("run"))) {
            String address = signer.awaitLine(LISTENING);
            Path file = Files.write(
                    directory.resolve("pool.yaml"),
                    List.of(
                            "nodes: " + node.url(),
                            "address: " + ALICE,
                            "payout: prop:fee=100",
                            "listen: 127.0.0.1:0",
                            "http: off",
                            "data: " + directory.resolve("pool"),
                            "wallet: signer://" + address,
                            "walletKey: " + directory.resolve("copy.key"),
                            moreSettings.replace("SIGNER", address)));
            return CommandRun.of("check", "--config=" + file);
        }
    }
}
