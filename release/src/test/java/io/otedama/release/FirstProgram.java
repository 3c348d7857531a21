package io.otedama.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.otedama.chain.Address;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.node.regtest.TxOutput;
import io.otedama.node.rpc.JsonRpcClient;
import io.otedama.node.rpc.NodeEndpoint;
import io.otedama.node.rpc.RpcLimits;
import io.otedama.test.TestMiner;
import io.otedama.testkit.FreePort;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.awaitility.core.ConditionFactory;

/** A new user's complete pool, which runs as its own process against a regtest chain. */
final class FirstProgram {
    static final String SOURCE = """
            import io.otedama.pool.embed.Otedama;
            import java.nio.file.Path;

            public class MyPool {
                public static void main(String[] args) {
                    Otedama.builder()
                            .node(args[0]).address(args[1])
                            .listen(args[2]).http(args[3])
                            .data(Path.of("pool"))
                            .payout("prop:fee=100")
                            .wallet(args[0]).set("payments.interval", "1s")
                            .closeOnShutdown()
                            .start();
                }
            }
            """;

    private static final String MINER = "mipcBbFg9gMiCh81Kj8tqqdgoZub1ZJRfn";
    private static final long REWARD_LESS_FEE = 4_950_000_000L;
    private static final int TOO_MANY_REQUESTS = 429;
    private static final String LINKAGE_FAILURE = "NoClassDefFoundError|IllegalAccess|InaccessibleObject";

    private final int stratumPort = FreePort.find();
    private final int httpPort = FreePort.find();
    private final Path project;
    private final Path log;
    private final String[] launchOptions;

    private interface Steps {
        void run(RegtestChain chain) throws IOException;
    }

    /** @param launchOptions the arguments of {@code java} up to the main class, with paths relative to the project */
    FirstProgram(Path project, String... launchOptions) {
        this.project = project;
        this.log = project.resolve("pool.log");
        this.launchOptions = launchOptions;
    }

    void assertMinesPaysAndRestarts() throws Exception {
        runTwice(
                chain -> {
                    eventually()
                            .untilAsserted(
                                    () -> assertThat(get("/health/ready")).isNotEmpty());
                    mineBlock(chain);
                    matureAndAwaitPayment(chain);
                    chain.mineBlocks(6);
                    mineBlock(chain);
                    awaitOneRewardPaidAndOneImmature();
                },
                chain -> {
                    awaitOneRewardPaidAndOneImmature();
                    assertServesDashboard();
                    assertServesApi();
                });
    }

    void assertPaysAfterRestartWithoutDashboard() throws Exception {
        runTwice(this::mineBlock, FirstProgram::matureAndAwaitPayment);
    }

    private void runTwice(Steps first, Steps afterRestart) throws Exception {
        RegtestChain chain =
                RegtestChain.builder().bits(0x2000ffff).transactionsPerBlock(0).build();
        try (chain;
                RegtestServer node = RegtestServer.start(chain);
                JsonRpcClient wallet = new JsonRpcClient(NodeEndpoint.parse(node.url()), RpcLimits.DEFAULT)) {
            List<String> command = Command.java(launchOptions);
            command.addAll(List.of(
                    node.url(),
                    wallet.call("getnewaddress").textValue(),
                    "127.0.0.1:" + stratumPort,
                    "127.0.0.1:" + httpPort));
            ProcessBuilder program = new ProcessBuilder(command)
                    .directory(project.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile());

            whileRunning(program, chain, first);
            whileRunning(program, chain, afterRestart);
        }
    }

    private void whileRunning(ProcessBuilder program, RegtestChain chain, Steps steps) throws Exception {
        Process pool = program.start();
        try {
            eventually()
                    .failFast("the program has exited", () -> !pool.isAlive())
                    .untilAsserted(() -> new Socket(InetAddress.getLoopbackAddress(), stratumPort).close());
            steps.run(chain);
            pool.destroy();
            assertThat(pool.waitFor(2, TimeUnit.MINUTES)).as("stops on SIGTERM").isTrue();
            assertThat(log).content().doesNotContainPattern(LINKAGE_FAILURE);
        } finally {
            pool.destroyForcibly();
            System.out.print(Files.readString(log));
        }
    }

    private void assertServesDashboard() throws IOException {
        assertThat(get("/")).containsIgnoringCase("<!doctype html>");
        assertThat(get("/assets/uplot.min.js"))
                .as("a file from a library's jar")
                .contains("uPlot");
        assertThat(get("/metrics")).contains("otedama_");
    }

    /** Jackson reads the responses by reflection, so only a request shows whether their types are accessible to it. */
    private void assertServesApi() throws IOException {
        String key =
                Files.readString(project.resolve("pool/first-admin-key.txt")).strip();
        List<String> paths = new ObjectMapper()
                .readTree(get("/api/v1/openapi.json")).get("paths").properties().stream()
                        .filter(path -> path.getValue().has("get"))
                        .map(path -> path.getKey().replaceAll("\\{\\w+}", MINER))
                        .filter(path -> path.startsWith("/api/"))
                        .toList();
        assertThat(paths).contains("/api/v1/admin/balances");
        for (String path : paths) {
            int status = eventually()
                    .pollDelay(Duration.ZERO)
                    .until(() -> status(path, key), code -> code != TOO_MANY_REQUESTS);
            assertThat(status)
                    .as(path)
                    .isNotIn(HttpURLConnection.HTTP_UNAUTHORIZED, HttpURLConnection.HTTP_INTERNAL_ERROR);
        }
    }

    private void mineBlock(RegtestChain chain) {
        try (TestMiner miner = new TestMiner(chain, new InetSocketAddress("127.0.0.1", stratumPort), MINER, "x")) {
            miner.mineBlock();
        }
    }

    private static void matureAndAwaitPayment(RegtestChain chain) {
        chain.mineBlocks(101);
        eventually().until(() -> paidInNextBlock(chain) == REWARD_LESS_FEE);
    }

    private static long paidInNextBlock(RegtestChain chain) {
        byte[] script = Address.parse(MINER, chain.network()).script();
        return chain.mineBlock().transactions().stream()
                .flatMap(transaction -> transaction.outputs().stream())
                .filter(output -> Arrays.equals(output.script(), script))
                .mapToLong(TxOutput::value)
                .sum();
    }

    private void awaitOneRewardPaidAndOneImmature() {
        eventually().untilAsserted(() -> {
            JsonNode miner = new ObjectMapper().readTree(get("/api/v1/miners/" + MINER));
            assertThat(List.of(
                            miner.findPath("paid").asLong(),
                            miner.findPath("immature").asLong()))
                    .as(miner.toString())
                    .containsExactly(REWARD_LESS_FEE, REWARD_LESS_FEE);
        });
    }

    private static ConditionFactory eventually() {
        return await().atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofMillis(500))
                .ignoreExceptionsInstanceOf(IOException.class);
    }

    private String get(String path) throws IOException {
        try (InputStream in = request(path).getInputStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private int status(String path, String key) throws IOException {
        HttpURLConnection request = request(path);
        try {
            request.setRequestProperty("Authorization", "Bearer " + key);
            return request.getResponseCode();
        } finally {
            request.disconnect();
        }
    }

    private HttpURLConnection request(String path) throws IOException {
        return (HttpURLConnection)
                URI.create("http://127.0.0.1:" + httpPort + path).toURL().openConnection();
    }
}
