package io.otedama.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.pool.testkit.PoolProcess;
import io.otedama.pool.testkit.ReplaySummary;
import io.otedama.test.TestMiner;
import io.otedama.testkit.Tags;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The runnable jar with the jar of examples/plug-ins in its {@code plugins} folder. */
@Tag(Tags.PROCESS)
class SamplePluginsIT {
    private static final String ALICE = "mipcBbFg9gMiCh81Kj8tqqdgoZub1ZJRfn";
    private static final String BOB = "2MzQwSSnBHWHqSAqtTVQ6v47XtaisrJa1Vc";

    private final RegtestChain chain = RegtestChain.builder().bits(0x2000ffff).build();

    @TempDir
    Path directory;

    @Test
    void customersFromDatabaseMineAndArePaidByPluginScheme() throws Exception {
        Path jar = install();
        sql("CREATE TABLE customers (name TEXT, password_sha256 TEXT, address TEXT)");
        addCustomer("alice", ALICE);
        try (RegtestServer node = RegtestServer.start(chain);
                PoolProcess run = PoolProcess.startJar(jar, "run", "--config", settings(node))) {
            InetSocketAddress port = new InetSocketAddress("127.0.0.1", run.awaitPort());
            assertThatThrownBy(() -> new TestMiner(chain, port, "alice.rig", "guess"))
                    .hasMessageContaining("unknown user or password");
            addCustomer("bob", BOB); // The customer is added while the pool runs.
            try (TestMiner alice = new TestMiner(chain, port, "alice.rig", "secret of alice");
                    TestMiner bob = await().pollInterval(Duration.ofSeconds(1))
                            .ignoreException(IllegalStateException.class)
                            .until(() -> new TestMiner(chain, port, "bob.rig", "secret of bob"), Objects::nonNull)) {
                alice.mineShares(3);
                String block = bob.mineBlock().toString();
                await().untilAsserted(() -> assertThat(sql("SELECT hash || ' ' || worker || ' ' || status FROM blocks"))
                        .isEqualTo(block + " bob.rig IN_CHAIN"));
            }
            String http = run.awaitLine(line -> line.startsWith("http: listening on "))
                    .replaceFirst(".* ", "http://");
            try (InputStream metrics = URI.create(http + "/metrics").toURL().openStream()) {
                assertThat(metrics)
                        .asString(StandardCharsets.UTF_8)
                        .contains("otedama_block_in_chain 1", "component=\"customers\"");
            }
            run.terminate();
            assertThat(run.awaitExit()).as(run.err()).isZero();
            assertThat(run.err())
                    .contains("com.example.plugins.CustomersPlugin in "
                            + directory.toRealPath().resolve("plugins/plug-ins.jar"))
                    .doesNotContain("ERROR", "shop.db");
        }
        assertThat(directory.resolve("pool.metrics")).content().contains("shares.accepted=4");
        assertAliceEarnedThreeQuarters(jar);
    }

    /** See released/README.md. The digest covers the scheme's state and every balance. */
    @Test
    void journalOfAReleasedVersionReplaysUnchangedUnderThePluginScheme() throws Exception {
        Path jar = install();
        Path released = Path.of("src", "test", "resources", "released");
        Path data = directory.resolve("data");
        try (FileSystem zip = FileSystems.newFileSystem(released.resolve("decay.zip"));
                Stream<Path> files = Files.walk(zip.getPath("."))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path copy = data.resolve(file.toString());
                Files.createDirectories(copy.getParent());
                Files.copy(file, copy);
            }
        }
        String expected = Files.readString(released.resolve("decay.expected")).strip();

        try (PoolProcess verify = PoolProcess.startJar(jar, "ledger", "verify", "--data", data.toString())) {
            assertThat(verify.awaitExit()).as(verify.err()).isZero();
            assertThat(verify.out()).containsExactly(expected.replaceFirst(" store=.*", ""));
        }
        List<String> command = List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path") + File.pathSeparator + directory.resolve("plugins/plug-ins.jar"),
                ReplaySummary.class.getName(),
                data.toString());
        try (PoolProcess replay = PoolProcess.startProgram(command)) {
            assertThat(replay.awaitExit()).as(replay.err()).isZero();
            assertThat(replay.out()).isEqualTo(Files.readAllLines(released.resolve("decay-replay.expected")));
        }
    }

    /** Verifies that another command finds the scheme too. */
    private void assertAliceEarnedThreeQuarters(Path jar) throws Exception {
        try (PoolProcess show = PoolProcess.startJar(
                jar, "ledger", "show", "--data", directory.resolve("data").toString())) {
            assertThat(show.awaitExit()).as(show.err()).isZero();
            assertThat(String.join("\n", show.out()))
                    .containsPattern(ALICE + ".* 37\\.5")
                    .containsPattern(BOB + ".* 12\\.5");
        }
    }

    /** Installs the runnable jar and the plug-ins. */
    private Path install() throws IOException {
        Path plugins = Files.createDirectory(directory.resolve("plugins"));
        Files.copy(Path.of("plug-ins", "target", "plug-ins.jar"), plugins.resolve("plug-ins.jar"));
        return Files.copy(Path.of("target", "otedama-pool.jar"), directory.resolve("otedama-pool.jar"));
    }

    private String settings(RegtestServer node) throws IOException {
        return Files.writeString(directory.resolve("pool.yaml"), """
                nodes: %1$s
                address: bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080
                listen: 127.0.0.1:0
                http: 127.0.0.1:0
                data: %2$s/data
                difficulty: 0.000000004
                payout: decay:minutes=600
                login: customers:url=%3$s,every=1
                listeners:
                  - block-table:url=%3$s
                metrics: metrics-file:file=%2$s/pool.metrics
                """.formatted(node.url(), directory, database()))
                .toString();
    }

    private String database() {
        return "jdbc:sqlite:" + directory.resolve("shop.db");
    }

    private void addCustomer(String name, String address) throws Exception {
        byte[] hash =
                MessageDigest.getInstance("SHA-256").digest(("secret of " + name).getBytes(StandardCharsets.UTF_8));
        sql("INSERT INTO customers VALUES ('%s', '%s', '%s')"
                .formatted(name, HexFormat.of().formatHex(hash), address));
    }

    /** Executes a statement and returns the first value of its result, or an empty string if there is none. */
    private String sql(String text) throws SQLException {
        try (Connection connection = DriverManager.getConnection(database());
                Statement statement = connection.createStatement()) {
            ResultSet rows = statement.execute(text) ? statement.getResultSet() : null;
            return rows != null && rows.next() ? rows.getString(1) : "";
        }
    }
}
