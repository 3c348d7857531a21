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
import io.otedama.testkit.MissingTool;
import io.otedama.testkit.Tags;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A new user's first project, built outside the checkout from the release folder with Maven and with Gradle. It has one
 * dependency for a short program, which runs as its own process, and one for the tests in the test kit's README.
 */
@Tag(Tags.MANUAL)
class QuickstartCheck {
    private static final String PROGRAM = """
            import io.otedama.pool.embed.Otedama;
            import java.nio.file.Path;

            public class MyPool {
                public static void main(String[] args) {
                    Otedama.builder()
                            .node(args[0]).address(args[1])
                            .listen(args[2]).http(args[3])
                            .data(Path.of("pool"))
                            .payout("prop:fee=100")
                            .wallet(args[0]).set("payments.interval", "5s")
                            .closeOnShutdown()
                            .start();
                }
            }
            """;

    /** Compiles only if the test kit brings the contract tests. */
    private static final String CONTRACT =
            "abstract class MySchemeTest extends io.otedama.payout.PayoutSchemeContract {}";

    private static final String MINER = "mipcBbFg9gMiCh81Kj8tqqdgoZub1ZJRfn";
    private static final long REWARD_LESS_FEE = 4_950_000_000L;
    private static final String VERSION = Modules.ROOT.version();

    private final int stratumPort = FreePort.find();
    private final int httpPort = FreePort.find();

    @TempDir
    Path outside;

    private Path project;

    @BeforeEach
    void writeSources() throws IOException {
        assertThat(PROGRAM.lines()).hasSizeLessThanOrEqualTo(15);
        project = outside.resolve("project");
        Files.writeString(
                Files.createDirectories(project.resolve("src/main/java")).resolve("MyPool.java"), PROGRAM);
        Path tests = Files.createDirectories(project.resolve("src/test/java"));
        Files.writeString(tests.resolve("MySchemeTest.java"), CONTRACT);
        for (String test : readmeBlocks("java")) {
            Files.writeString(tests.resolve(test.replaceFirst("(?s).*\\Rclass (\\w+).*", "$1.java")), test);
        }
    }

    private static List<String> readmeBlocks(String language) throws IOException {
        return Pattern.compile("(?s)```" + language + "\\R(.*?)```")
                .matcher(Files.readString(Modules.CHECKOUT.resolve("otedama-testkit/README.md")))
                .results()
                .map(block -> block.group(1).replaceAll("[\\d.]+-SNAPSHOT", VERSION))
                .toList();
    }

    @Test
    void quickstartBuildsAndRunsWithMaven() throws Exception {
        List<String> readme = readmeBlocks("xml");
        String pom = """
                <project>
                  <modelVersion>4.0.0</modelVersion>
                  <groupId>com.example</groupId><artifactId>my-pool</artifactId><version>1</version>
                  <properties>
                    <maven.compiler.source>17</maven.compiler.source><maven.compiler.target>17</maven.compiler.target>
                  </properties>
                  <dependencies>
                    <dependency>
                      <groupId>io.otedama</groupId><artifactId>otedama-pool</artifactId><version>%s</version>
                    </dependency>
                    %s
                  </dependencies>
                  <build><plugins>%s</plugins></build>
                </project>
                """.formatted(VERSION, readme.get(0), readme.get(1));
        String copyLibraries = "org.apache.maven.plugins:maven-dependency-plugin:"
                + Modules.ROOT.first("properties/dependency.plugin.version") + ":copy-dependencies";
        try (OutsideMaven maven = new OutsideMaven(outside)) {
            maven.run(project, pom, "test", copyLibraries, "-DincludeScope=runtime");
        }

        assertReadmeTestsRan("target/surefire-reports");
        assertMinesPaysAndRestarts("target/classes" + File.pathSeparator + "target/dependency/*");
    }

    @Test
    void quickstartBuildsAndRunsWithGradle() throws Exception {
        Files.writeString(project.resolve("settings.gradle.kts"), "rootProject.name = \"my-pool\"");
        Files.writeString(project.resolve("build.gradle.kts"), """
                plugins { application }
                repositories {
                    maven("%s")
                    mavenCentral()
                }
                dependencies { implementation("io.otedama:otedama-pool:%s") }
                application { mainClass = "MyPool" }
                %s""".formatted(
                OutsideMaven.REPOSITORY.toUri(), VERSION, readmeBlocks("kotlin").get(0)));

        Command.run(project, List.of(gradle().toString(), "--no-daemon", "test", "installDist"));

        assertReadmeTestsRan("build/test-results/test");
        assertMinesPaysAndRestarts("build/install/my-pool/lib/*");
    }

    private static Path gradle() {
        return Stream.concat(
                        Stream.ofNullable(System.getenv("OTEDAMA_GRADLE")).map(Path::of),
                        Stream.of(System.getenv("PATH").split(File.pathSeparator))
                                .map(directory -> Path.of(directory, "gradle")))
                .filter(Files::isExecutable)
                .findFirst()
                .orElseGet(() -> MissingTool.skipOrFail("Put gradle on the PATH, or name it in OTEDAMA_GRADLE"));
    }

    private void assertReadmeTestsRan(String reports) {
        for (String test : List.of("MyListenerTest", "MyPayoutTest")) {
            assertThat(project.resolve(reports).resolve("TEST-" + test + ".xml"))
                    .content()
                    .contains("tests=\"1\"", "skipped=\"0\"");
        }
    }

    private void assertMinesPaysAndRestarts(String classPath) throws Exception {
        RegtestChain chain =
                RegtestChain.builder().bits(0x2000ffff).transactionsPerBlock(0).build();
        try (chain;
                RegtestServer node = RegtestServer.start(chain);
                JsonRpcClient wallet = new JsonRpcClient(NodeEndpoint.parse(node.url()), RpcLimits.DEFAULT)) {
            ProcessBuilder program = new ProcessBuilder(
                            Path.of(System.getProperty("java.home"), "bin", "java")
                                    .toString(),
                            "-cp",
                            classPath,
                            "MyPool",
                            node.url(),
                            wallet.call("getnewaddress").textValue(),
                            "127.0.0.1:" + stratumPort,
                            "127.0.0.1:" + httpPort)
                    .directory(project.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(outside.resolve("pool.log").toFile());

            whileRunning(program, () -> {
                mineBlock(chain);
                chain.mineBlocks(101);
                eventually().until(() -> paidInNextBlock(chain) == REWARD_LESS_FEE);
                chain.mineBlocks(6);
                mineBlock(chain);
                awaitOneRewardPaidAndOneImmature();
            });
            whileRunning(program, this::awaitOneRewardPaidAndOneImmature);
        }
    }

    private void whileRunning(ProcessBuilder program, Runnable steps) throws Exception {
        Process pool = program.start();
        try {
            eventually()
                    .failFast("the program has exited", () -> !pool.isAlive())
                    .untilAsserted(() -> assertThat(get("/health/ready")).isNotEmpty());
            assertThat(get("/")).containsIgnoringCase("<!doctype html>");
            steps.run();
            pool.destroy();
            assertThat(pool.waitFor(2, TimeUnit.MINUTES)).as("stops on SIGTERM").isTrue();
        } finally {
            pool.destroyForcibly();
            System.out.print(Files.readString(outside.resolve("pool.log")));
        }
    }

    private void mineBlock(RegtestChain chain) {
        try (TestMiner miner = new TestMiner(chain, new InetSocketAddress("127.0.0.1", stratumPort), MINER, "x")) {
            miner.mineBlock();
        }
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
        try (InputStream in =
                URI.create("http://127.0.0.1:" + httpPort + path).toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
