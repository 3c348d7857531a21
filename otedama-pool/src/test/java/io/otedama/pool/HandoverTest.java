package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.pool.testkit.PoolProcess;
import io.otedama.testkit.FreePort;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.ConnectException;
import java.net.InetAddress;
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
import org.junit.jupiter.api.io.TempDir;

/** Base of the tests that connect miners while one pool process replaces another. */
abstract class HandoverTest {
    private static final String ADDRESS = "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080";
    private static final String SUBSCRIBE = "{\"id\":1,\"method\":\"mining.subscribe\",\"params\":[]}\n";
    static final Duration TIMEOUT = Duration.ofMinutes(5);

    @TempDir
    Path directory;

    final RegtestServer node = RegtestServer.start(RegtestChain.builder().build());
    final int port = FreePort.find();
    private final List<AutoCloseable> resources = new ArrayList<>(List.of(node));

    @AfterEach
    void closeAll() throws Exception {
        for (AutoCloseable resource : resources) {
            resource.close();
        }
    }

    void assertNoMinerIsRefusedWhileReplacing(PoolProcess old) throws Exception {
        old.awaitPort();
        PoolProcess next = start("--replace");

        connectUntil(() -> !isAlive(old) || old.err().contains("Waiting for the new pool"));
        List<Socket> afterOldPool = connectUntil(() -> isServing(next));

        assertThat(old.awaitExit()).as(old.err()).isZero();
        for (Socket miner : afterOldPool) {
            assertThat(response(miner)).contains("mining.notify");
        }
    }

    void writeSettings(String... lines) throws IOException {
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

    String settings() {
        return directory.resolve("pool.yaml").toString();
    }

    PoolProcess start(String... options) {
        String[] command = Stream.concat(Stream.of("run", "--config", settings()), Stream.of(options))
                .toArray(String[]::new);
        return closeAfterTest(PoolProcess.start(PoolMain.class, command));
    }

    private static boolean isAlive(PoolProcess pool) {
        return ProcessHandle.of(pool.pid()).map(ProcessHandle::isAlive).orElse(false);
    }

    static boolean isServing(PoolProcess pool) {
        assertThat(isAlive(pool)).as(pool.err()).isTrue();
        return pool.out().stream().anyMatch(line -> line.startsWith("stratum: listening"));
    }

    /** Connects at least one miner, and another every 20 ms until the condition holds. Fails if one is refused. */
    List<Socket> connectUntil(Callable<Boolean> condition) {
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

    Socket connect() throws IOException {
        Socket miner = closeAfterTest(new Socket(InetAddress.getLoopbackAddress(), port));
        miner.setSoTimeout((int) TIMEOUT.toMillis());
        miner.getOutputStream().write(SUBSCRIBE.getBytes(StandardCharsets.US_ASCII));
        return miner;
    }

    /** Returns the first line from the pool; empty if it closes the connection instead. */
    static String response(Socket miner) throws IOException {
        try {
            String line = new BufferedReader(new InputStreamReader(miner.getInputStream(), StandardCharsets.US_ASCII))
                    .readLine();
            return line == null ? "" : line;
        } catch (SocketException e) {
            return "";
        }
    }

    <T extends AutoCloseable> T closeAfterTest(T resource) {
        resources.add(resource);
        return resource;
    }

    static void signal(String name, PoolProcess pool) throws IOException, InterruptedException {
        assertThat(new ProcessBuilder("sh", "-c", "kill -" + name + " " + pool.pid())
                        .start()
                        .waitFor())
                .isZero();
    }
}
