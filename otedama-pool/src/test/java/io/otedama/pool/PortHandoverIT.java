package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.pool.check.ListeningSockets;
import io.otedama.pool.console.StopSignal;
import io.otedama.pool.settings.PoolOptions;
import io.otedama.pool.testkit.PoolProcess;
import io.otedama.stratum.ServerPorts;
import io.otedama.testkit.FreePort;
import io.otedama.testkit.Tags;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Tests what connecting miners see while {@code run --replace} takes the Stratum port over from another process. */
@EnabledOnOs(OS.LINUX)
class PortHandoverIT {
    private static final String ADDRESS = "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080";
    private static final String SUBSCRIBE = "{\"id\":1,\"method\":\"mining.subscribe\",\"params\":[]}\n";
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    @TempDir
    Path directory;

    private final RegtestServer node =
            RegtestServer.start(RegtestChain.builder().build());
    private final int port = FreePort.find();
    private final List<AutoCloseable> resources = new ArrayList<>(List.of(node));

    @AfterEach
    void closeAll() throws Exception {
        for (AutoCloseable resource : resources) {
            resource.close();
        }
    }

    /** A small pool has one listening socket, and a standard one has two. */
    @ParameterizedTest
    @ValueSource(strings = {"small", "standard"})
    void noMinerIsRefused(String size) throws Exception {
        writeSettings("size: " + size);
        assertNoMinerIsRefusedWhileReplacing(start());
    }

    @Test
    @Tag(Tags.MANUAL)
    @EnabledIfSystemProperty(named = "released.jar", matches = ".+")
    void noMinerIsRefusedInAnUpgradeFromARelease() throws Exception {
        writeSettings("size: standard");
        Path jar = Path.of(System.getProperty("released.jar"));
        assertNoMinerIsRefusedWhileReplacing(closeAfterTest(PoolProcess.startJar(jar, "run", "--config", settings())));
    }

    private void assertNoMinerIsRefusedWhileReplacing(PoolProcess old) throws Exception {
        old.awaitPort();
        PoolProcess next = start("--replace");

        connectUntil(() -> !isAlive(old));
        List<Socket> afterOldPool = connectUntil(() -> isServing(next));

        assertThat(old.awaitExit()).as(old.err()).isZero();
        for (Socket miner : afterOldPool) {
            assertThat(response(miner)).contains("mining.notify");
        }
    }

    @Test
    void twoReplacementsTakeTurns() throws Exception {
        writeSettings();
        PoolProcess old = start();
        old.awaitPort();
        signal("STOP", old);
        PoolProcess first = start("--replace");
        first.awaitErr("stopping process " + old.pid());
        PoolProcess second = start("--replace");
        // On a very slow host, the first one's turn has ended by now.
        await().atMost(TIMEOUT)
                .until(() -> second.err().contains("waiting to replace that one")
                        || first.err().contains("has not started"));

        signal("CONT", old);
        connectUntil(() -> isServing(second));

        assertThat(first.awaitExit()).as(first.err()).isZero();
        assertThat(response(connect())).contains("mining.notify");
    }

    @Test
    void waitingMinersAreSentAwayIfTheNewPoolFailsToStart() throws Exception {
        writeSettings("startTimeout: 1");
        PoolProcess old = start("--start-timeout", "300");
        old.awaitPort();
        signal("STOP", old);
        PoolProcess next = start("--replace");
        next.awaitErr("stopping process");
        List<Socket> waiting = new ArrayList<>();
        for (int i = 0; i < 50; i++) { // The kernel gives a part of them to each process.
            waiting.add(connect());
        }

        node.close();
        old.kill();

        assertThat(next.awaitExit()).as(next.err()).isNotZero();
        assertThat(next.out()).isEmpty();
        for (Socket miner : waiting) {
            assertThat(response(miner)).isEmpty();
        }
        assertThatThrownBy(this::connect).isInstanceOf(ConnectException.class);
    }

    @Test
    void waitingMinersAreSentAwayIfTheNewPoolTakesTooLong() throws Exception {
        writeSettings();
        PoolProcess old = start();
        old.awaitPort();
        PoolOptions options = CommandLine.populateCommand(new PoolOptions(), "--config", settings());
        Replacement replacement =
                closeAfterTest(new Replacement(options.load(), new StopSignal(), Duration.ofSeconds(3)));

        assertThat(replacement.takeOver(key -> key)).isTrue();

        await().atMost(TIMEOUT)
                .untilAsserted(
                        () -> assertThatThrownBy(() -> response(connect())).isInstanceOf(ConnectException.class));
        assertThat(replacement.ports().map(ServerPorts::heldConnections)).contains(0);
    }

    @Test
    void aPortNumberThatAnotherProcessUsesTooIsNotShared() throws Exception {
        writeSettings();
        PoolProcess old = start();
        old.awaitPort();
        ProcessHandle process = ProcessHandle.of(old.pid()).orElseThrow();
        assertThat(ListeningSockets.of(process).orElseThrow().isOnlyListenerOn(port))
                .isTrue();

        closeAfterTest(new ServerSocket(port, 1, InetAddress.getByAddress(new byte[] {127, 0, 0, 2})));

        assertThat(ListeningSockets.of(process).orElseThrow().isOnlyListenerOn(port))
                .isFalse();
    }

    private void writeSettings(String... lines) throws IOException {
        Files.writeString(Path.of(settings()), """
                nodes: '%s'
                address: %s
                listen: 127.0.0.1:%d
                http: off
                data: '%s'
                %s
                """.formatted(
                        node.url(), ADDRESS, port, directory.resolve("data"), String.join("\n", lines)));
    }

    private String settings() {
        return directory.resolve("pool.yaml").toString();
    }

    private PoolProcess start(String... options) {
        String[] command = Stream.concat(Stream.of("run", "--config", settings()), Stream.of(options))
                .toArray(String[]::new);
        return closeAfterTest(PoolProcess.start(PoolMain.class, command));
    }

    private static boolean isAlive(PoolProcess pool) {
        return ProcessHandle.of(pool.pid()).map(ProcessHandle::isAlive).orElse(false);
    }

    private static boolean isServing(PoolProcess pool) {
        assertThat(isAlive(pool)).as(pool.err()).isTrue();
        return pool.out().stream().anyMatch(line -> line.startsWith("stratum: listening"));
    }

    private static void signal(String name, PoolProcess pool) throws IOException, InterruptedException {
        assertThat(new ProcessBuilder("sh", "-c", "kill -" + name + " " + pool.pid())
                        .start()
                        .waitFor())
                .isZero();
    }

    /** Connects at least one miner, and another every 20 ms until the condition holds. Fails if one is refused. */
    private List<Socket> connectUntil(Callable<Boolean> condition) {
        List<Socket> miners = new ArrayList<>();
        await().pollInSameThread()
                .pollInterval(Duration.ofMillis(20))
                .atMost(TIMEOUT)
                .until(() -> {
                    try {
                        miners.add(connect());
                    } catch (SocketException e) {
                        assertThat(e)
                                .as("only a reset by the pool that is stopping")
                                .isNotInstanceOf(ConnectException.class);
                    }
                    return condition.call();
                });
        return miners;
    }

    private Socket connect() throws IOException {
        Socket miner = closeAfterTest(new Socket(InetAddress.getLoopbackAddress(), port));
        miner.setSoTimeout((int) TIMEOUT.toMillis());
        miner.getOutputStream().write(SUBSCRIBE.getBytes(StandardCharsets.US_ASCII));
        return miner;
    }

    /** Returns the first line from the pool; empty if it closes the connection instead. */
    private static String response(Socket miner) throws IOException {
        try {
            String line = new BufferedReader(new InputStreamReader(miner.getInputStream(), StandardCharsets.US_ASCII))
                    .readLine();
            return line == null ? "" : line;
        } catch (SocketException e) {
            return "";
        }
    }

    private <T extends AutoCloseable> T closeAfterTest(T resource) {
        resources.add(resource);
        return resource;
    }
}
