package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.chain.Network;
import io.otedama.node.FakeNode;
import io.otedama.pool.testkit.CommandThread;
import io.otedama.pool.testkit.LoggedLines;
import io.otedama.testkit.FreePort;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A pool whose node is in initial block download serves its dashboard and the progress, and mines afterwards. */
@Timeout(300)
@Tag(Tags.PROCESS)
class NodeSyncIT {
    private static final Duration SOON = Duration.ofMinutes(1);

    private final HttpClient http = HttpClient.newHttpClient();
    private final int httpPort = FreePort.find();

    @Test
    void showsTheProgressUntilTheNodeHasTheChain(@TempDir Path directory) throws Exception {
        try (FakeNode node = new FakeNode(Network.BITCOIN_TESTNET4)) {
            node.chain().initialDownload(true);
            node.chain().headersAhead(100_000);
            Path config = Files.writeString(directory.resolve("pool.yaml"), """
                    nodes:
                      - url: %s
                    address: tb1qw508d6qejxtdg4y5r3zarvary0c5xw7kxpjzsx
                    listen: 127.0.0.1:0
                    http: 127.0.0.1:%d
                    """.formatted(node.url(), httpPort));
            try (CommandThread pool = CommandThread.start("run", "--config", config.toString())) {
                pool.awaitErr("height 3 of 100003");
                pool.awaitErr("dashboard is at http://127.0.0.1:" + httpPort);
                assertThat(get("/").statusCode()).isEqualTo(200);
                assertThat(get("/health/ready").statusCode()).isEqualTo(503);
                node.chain().mine(1);
                // The dashboard takes its notices from this probe until the pool has started.
                await().atMost(SOON).until(() -> get("/health/live").body().contains("block 4 of 100,004"));

                node.chain().headersAhead(0);
                node.chain().initialDownload(false);

                await().atMost(SOON).until(() -> get("/health/ready").statusCode() == 200);
            }
        }
    }

    @Test
    void aStopDuringTheSyncIsNoFailure() throws Exception {
        try (FakeNode node = new FakeNode(Network.BITCOIN)) {
            node.chain().version("/Satoshi:29.3.0/Knots:20260508/");
            node.chain().initialDownload(true);
            String address = "--address=bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4";
            try (CommandThread pool =
                    CommandThread.start("run", "--node=" + node.url(), address, "--listen=127.0.0.1:0", "--http=off")) {
                pool.awaitErr("still downloading");
                pool.awaitErr("take Bitcoin Core");
                assertThat(LoggedLines.of("run", pool::stopAndGetOutput))
                        .contains("start was cancelled")
                        .doesNotContain("FAILED");
            }
        }
    }

    private HttpResponse<String> get(String path) throws IOException, InterruptedException {
        URI url = URI.create("http://127.0.0.1:" + httpPort + path);
        return http.send(HttpRequest.newBuilder(url).build(), HttpResponse.BodyHandlers.ofString());
    }
}
