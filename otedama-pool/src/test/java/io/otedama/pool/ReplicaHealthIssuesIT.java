package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.pool.testkit.CommandThread;
import io.otedama.pool.testkit.PoolProcess;
import io.otedama.testkit.FreePort;
import io.otedama.testkit.Tags;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what a cluster reports to the operator when one of its nodes has a problem. */
@Tag(Tags.PROCESS)
class ReplicaHealthIssuesIT {
    private static final String ADDRESS = "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080";
    private static final String OTHER_SETTINGS = "cluster nodes differ in settings";

    @TempDir
    private Path directory;

    private final HttpClient http = HttpClient.newHttpClient();
    private final Map<String, Integer> httpPorts = Map.of("a", FreePort.find(), "b", FreePort.find());
    private String line;
    private String key;

    @BeforeEach
    void bootstrapCluster() {
        line = CommandRun.of("replica", "found", "--data", data("a")).out().get(0);
        key = line.replaceFirst(".* ", "");
    }

    @Test
    void reportsNodesThatAreMisconfiguredUnreachableOrRemoved() throws Exception {
        String clusterNodes =
                "'a@" + loopback() + ":" + FreePort.find() + "', 'b@" + loopback() + ":" + FreePort.find() + "'";
        assertThat(CommandRun.of("replica", "join", "--data", data("b"), key).exitCode())
                .isZero();
        try (RegtestServer node = RegtestServer.start(
                        RegtestChain.builder().bits(0x1f00ffff).build());
                CommandThread a = run(settings("a", node.url(), "pplns:fee=100", clusterNodes))) {
            assertThat(a.awaitPort()).isPositive();
            try (CommandThread b = run(settings("b", node.url(), "prop:fee=300", clusterNodes))) {
                b.awaitErr("payout is PROP, fee 3 % on b and PPLNS, window 2, fee 1 % on a. Make these settings");
                awaitPage("a", "/health/live", OTHER_SETTINGS);
                awaitPage("b", "/health/live", OTHER_SETTINGS);
                assertThat(page("a", "/metrics"))
                        .contains("otedama_component_status{component=\"replica/b\"} 0.5")
                        .contains("otedama_component_fact{component=\"replica/b\",fact=\"lagEntries\"}");
                assertThat(page("b", "/api/v1/pool")).contains("another cluster node is the leader: ");
            }
            a.awaitErr("a is no longer the leader: b does not respond");
            awaitPage("a", "/api/v1/pool", "the cluster has no leader: no leader is elected");
            assertThat(page("a", "/health/live")).containsPattern("\"sinceAt\":\\d");
            assertThat(a.err()).doesNotContain("ERROR", "Could not take a ledger snapshot", "final ledger digest");
            removeB(settings("b", node.url(), "pplns:fee=100,window=2.0", clusterNodes));
        }
    }

    /** Node b restarts with an equivalent spelling of the payout scheme, and is then removed. */
    private void removeB(String settings) throws Exception {
        try (CommandThread b = run(settings)) {
            await().until(() -> httpPorts.keySet().stream()
                    .anyMatch(name -> page(name, "/metrics").contains("fact=\"membersUp\"} 2")));
            assertThat(CommandRun.of("replica", "remove", "--config", settings, "b")
                            .exitCode())
                    .isZero();
            assertThat(b.awaitExit()).isEqualTo(ExitCode.CONFIGURATION);
            assertThat(b.err()).doesNotContain("already locked", "final ledger digest");
        }
        CommandRun again = CommandRun.of("run", "--config", settings);
        assertThat(again.exitCode()).isEqualTo(ExitCode.CONFIGURATION);
        assertThat(again.err()).contains("was removed from its cluster", "replica join");
        assertThat(CommandRun.of("replica", "join", "--data", data("b"), key).exitCode())
                .isZero();
        try (CommandThread b = run(settings)) {
            assertThat(b.awaitLine("replica: b follows")).isEmpty();
            b.terminate(); // Terminate while its HTTP server is still starting.
            assertThat(b.awaitExit()).as(b.err()).isZero();
        }
    }

    @Test
    void clusterKeyCanBeSuppliedOutsideTheCommandLine() throws Exception {
        List<byte[]> inputs = List.of(
                (line + "\n").getBytes(StandardCharsets.UTF_8),
                ("\ufeff\r\n\"" + key.toUpperCase(Locale.ROOT) + "\" \r\n").getBytes(StandardCharsets.UTF_8),
                ("\ufeff" + key + "\r\n").getBytes(StandardCharsets.UTF_16LE));
        for (int i = 0; i < inputs.size(); i++) {
            assertThat(join("m" + i, inputs.get(i)).exitCode()).isZero();
            assertThat(DataDirectory.GROUP_KEY.in(Path.of(data("m" + i)))).hasContent(key);
        }
        assertThat(join("x", ("0" + key).getBytes(StandardCharsets.UTF_8)).err())
                .contains("is not a cluster key");
        assertThat(CommandRun.of("replica", "join", "--data", data("x"), "${NO_SUCH_KEY}")
                        .err())
                .contains("${NO_SUCH_KEY} is not set");
    }

    @Test
    void sigtermStopsACommandWaitingForUnresponsiveNodes() throws Exception {
        try (ServerSocket unresponsive = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String settings =
                    settings("a", "http://u:p@127.0.0.1:1", "prop", "a@127.0.0.1:" + unresponsive.getLocalPort());
            try (PoolProcess status = PoolProcess.start(PoolMain.class, "replica", "status", "--config", settings);
                    Socket connection = unresponsive.accept()) {
                assertThat(connection.isConnected()).isTrue();
                status.terminate();
                assertThat(status.awaitExit()).as(status.err()).isEqualTo(143);
            }
        }
    }

    private CommandRun join(String name, byte[] input) {
        InputStream before = System.in;
        System.setIn(new ByteArrayInputStream(input));
        try {
            return CommandRun.of("replica", "join", "--data", data(name), "-");
        } finally {
            System.setIn(before);
        }
    }

    /** Returns the IPv6 loopback address if the host has one, and otherwise the IPv4 one. */
    private static String loopback() {
        try (ServerSocket probe = new ServerSocket(0, 1, InetAddress.getByName("::1"))) {
            return probe.isBound() ? "[::1]" : "127.0.0.1";
        } catch (IOException e) {
            return "127.0.0.1";
        }
    }

    private String data(String name) {
        return directory.resolve(name).toString();
    }

    private String settings(String name, Object node, String payout, String clusterNodes) throws IOException {
        return Files.writeString(directory.resolve(name + ".yaml"), """
                nodes: %s
                address: %s
                payout: %s
                data: %s
                listen: 127.0.0.1:0
                http: 127.0.0.1:%d
                replica: { name: %s, members: [%s] }
                """.formatted(
                                node, ADDRESS, payout, data(name), httpPorts.get(name), name, clusterNodes))
                .toString();
    }

    private static CommandThread run(String settings) {
        return CommandThread.start("run", "--config", settings);
    }

    private void awaitPage(String name, String path, String text) {
        await().untilAsserted(() -> assertThat(page(name, path)).contains(text));
    }

    /** Returns the response body, or an empty string while the port is closed, as during a role change. */
    private String page(String name, String path) {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + httpPorts.get(name) + path))
                .build();
        return http.sendAsync(request, HttpResponse.BodyHandlers.ofString())
                .thenApply(HttpResponse::body)
                .exceptionally(closed -> "")
                .join();
    }
}
