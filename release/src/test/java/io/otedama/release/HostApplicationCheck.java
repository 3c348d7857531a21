package io.otedama.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.OfflineLedger.Balance;
import io.otedama.chain.Sha256d;
import io.otedama.stratum.client.StratumClient;
import io.otedama.stratum.client.StratumJob;
import io.otedama.testkit.FreePort;
import io.otedama.testkit.Tags;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The sample with its own connection pool, user table, registry and logging, built outside the checkout and run against
 * a real node. It is built as an older application would be, with the SLF4J 1.7 that HikariCP 5 brings.
 */
@Tag(Tags.MANUAL)
class HostApplicationCheck {
    private static final String ALICE = "mipcBbFg9gMiCh81Kj8tqqdgoZub1ZJRfn";
    private static final String OTHER_POOL = "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080";
    private static final String PASSWORD = "correct-horse";
    private static final long REWARD_LESS_FEE = 4_950_000_000L;
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    @TempDir
    static Path outside;

    private static Path target;

    @TempDir
    Path directory;

    private final int stratumPort = FreePort.find();
    private final int httpPort = FreePort.find();
    private Process application;

    @BeforeAll
    static void build() throws Exception {
        assertThat(Knots.executable()).isExecutable();
        Pom sample = Modules.named("custom-storage");
        assertThat(sample.first("dependencies/dependency/artifactId")).isEqualTo("HikariCP");
        Path project = Folders.copyProject(sample, outside);
        String pom = Files.readString(sample.file())
                .replaceFirst("(?s)<dependency>\\s*<groupId>org.slf4j</groupId>.*?</dependency>", "");
        try (OutsideMaven maven = new OutsideMaven(outside)) {
            maven.run(
                    project,
                    pom,
                    "-Pshaded",
                    "-Dlogback.version=1.2.13",
                    "-Dmaven.test.skip",
                    "package",
                    OutsideMaven.COPY_LIBRARIES,
                    "-DincludeScope=runtime");
        }
        target = project.resolve("target");
        assertThat(target.resolve("dependency"))
                .isDirectoryContaining("glob:**/HikariCP-5.*")
                .isDirectoryContaining("glob:**/slf4j-api-1.7.*");
    }

    @Test
    void onItsClassPath() throws Exception {
        run(
                "-cp",
                target + "/classes" + File.pathSeparator + target + "/dependency/*",
                "com.example.storage.PoolApplication");
    }

    @Test
    void asOneShadedJar() throws Exception {
        run("-jar", target + "/application.jar");
    }

    private void run(String... launchOptions) throws Exception {
        Path log = directory.resolve("application.log");
        try (Knots node = new Knots(directory.resolve("node"))) {
            configure(node);
            List<String> command = Command.java(launchOptions);
            command.addAll(List.of("pool.yaml", String.valueOf(httpPort)));
            application = new ProcessBuilder(command)
                    .directory(directory.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile())
                    .start();
            try {
                signUp();
                mineDespiteTwoDroppedSubmissions(node);
                assertPaidAsTheBalanceSays(node);
                application.destroy();
                assertThat(application.waitFor(2, TimeUnit.MINUTES))
                        .as("stops on SIGTERM")
                        .isTrue();
            } finally {
                application.destroyForcibly();
                System.out.print(Files.readString(log));
            }
        }
        assertThat(log)
                .content()
                .contains("io.otedama.Pool - pool is STOPPED")
                .doesNotContain("NoSuchMethodError", "NoClassDefFoundError", "SLF4J", PASSWORD);
    }

    private void configure(Knots node) throws IOException {
        node.awaitReady();
        node.call("createwallet", "pool");
        node.call("generatetoaddress", 20, OTHER_POOL);
        Files.writeString(directory.resolve("pool.yaml"), """
                nodes: %1$s
                wallet: %1$s/wallet/pool
                address: %2$s
                listen: 127.0.0.1:%3$s
                data: pool
                payout: "prop:fee=1%%"
                payments: {interval: 1s}
                """.formatted(
                        node.url(), node.call("getnewaddress").textValue(), stratumPort));
    }

    private void signUp() throws Exception {
        eventually()
                .untilAsserted(() -> assertThat(send(request("/metrics")))
                        .contains("otedama_pool_health{probe=\"ready\"} 1.0", "hikaricp_connections"));
        assertThat(send(request("/users/alice").PUT(HttpRequest.BodyPublishers.ofString(ALICE + " " + PASSWORD))))
                .contains("Created");
    }

    private void mineDespiteTwoDroppedSubmissions(Knots node) {
        try (StratumClient miner = StratumClient.builder()
                .server("127.0.0.1", stratumPort)
                .user("alice.rig1")
                .password(PASSWORD)
                .build()) {
            assertThat(miner.start()).succeedsWithin(Duration.ofMinutes(2));
            StratumJob job = eventually().until(miner::currentJob, Objects::nonNull);
            byte[] extranonce = new byte[job.extranonceSize()];
            IntFunction<byte[]> header =
                    nonce -> job.header(extranonce, job.time(), nonce, 0).toBytes();
            int solution = IntStream.range(0, Integer.MAX_VALUE)
                    .filter(nonce -> job.target().isMetBy(Sha256d.of(header.apply(nonce))))
                    .filter(nonce -> job.networkTarget().isMetBy(Sha256d.of(header.apply(nonce))))
                    .findFirst()
                    .orElseThrow();
            node.dropSubmissions(HexFormat.of().formatHex(header.apply(solution)), 2);

            assertThat(miner.submit(job, extranonce, job.time(), solution, 0)
                            .join()
                            .accepted())
                    .isTrue();

            eventually()
                    .until(
                            () -> node.call("getbestblockhash").textValue(),
                            Sha256d.of(header.apply(solution)).toString()::equals);
            assertThat(node.dropsLeft()).isZero();
        }
    }

    private void assertPaidAsTheBalanceSays(Knots node) {
        awaitBalance(REWARD_LESS_FEE, 0, 0);
        node.call("generatetoaddress", 101, OTHER_POOL);
        eventually().until(() -> !node.call("getrawmempool").isEmpty());
        awaitBalance(0, REWARD_LESS_FEE, 0);

        node.call("generatetoaddress", 6, OTHER_POOL);
        long onChain = node.call("scantxoutset", "start", List.of("addr(" + ALICE + ")"))
                .required("total_amount")
                .decimalValue()
                .movePointRight(8)
                .longValueExact();
        assertThat(onChain).isEqualTo(REWARD_LESS_FEE);
        awaitBalance(0, 0, onChain);
    }

    private void awaitBalance(long immature, long paying, long paid) {
        eventually()
                .untilAsserted(() -> assertThat(send(request("/users/alice")))
                        .contains(new Balance("alice", true, immature, 0, paying, paid).toString()));
    }

    private ConditionFactory eventually() {
        return await().atMost(Duration.ofMinutes(3))
                .failFast("the application has exited", () -> !application.isAlive())
                .ignoreExceptionsInstanceOf(IOException.class);
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + httpPort + path));
    }

    private static String send(HttpRequest.Builder request) throws IOException, InterruptedException {
        return HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString()).body();
    }
}
