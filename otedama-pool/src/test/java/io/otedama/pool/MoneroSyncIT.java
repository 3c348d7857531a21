package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.otedama.monero.testkit.MoneroPrograms;
import io.otedama.monero.testkit.MoneroWalletRpc;
import io.otedama.monero.testkit.Monerod;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.pool.testkit.CommandThread;
import io.otedama.testkit.FreePort;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real {@code monerod}, behind a proxy that makes it report a download which does not advance. */
@Tag(Tags.DAEMON)
class MoneroSyncIT {
    private static final ObjectMapper JSON = new ObjectMapper();

    private volatile boolean syncing = true;
    private volatile int peers;

    @Test
    void checkPassesAndThePoolShowsTheDownloadUntilItEnds(@TempDir Path directory) throws Exception {
        MoneroPrograms.randomX().close();
        HttpServer proxy = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        proxy.start();
        try (Monerod daemon = new Monerod(directory.resolve("monerod"), 4, Map.of());
                MoneroWalletRpc wallet = new MoneroWalletRpc(directory.resolve("wallet"), daemon)) {
            proxy.createContext("/json_rpc", exchange -> forward(exchange, daemon));
            int httpPort = FreePort.find();
            String settings = """
                    family: monero
                    nodes: http://127.0.0.1:%d
                    wallet: %s
                    address: %s
                    payout: pplns:underfull=scale
                    data: %s
                    listen: 127.0.0.1:0
                    http: 127.0.0.1:%d
                    """.formatted(
                    proxy.getAddress().getPort(), wallet.url(), wallet.address(), directory.resolve("data"), httpPort);
            String config =
                    Files.writeString(directory.resolve("pool.yaml"), settings).toString();

            CommandRun check = CommandRun.of("check", "--config", config);
            assertThat(check.out()).as(check.err()).endsWith("check: ok");
            assertThat(check.err()).contains("has no peers");

            peers = 8;
            try (CommandThread pool = CommandThread.start("run", "--config", config)) {
                pool.awaitErr("Waiting for the node to synchronise");
                pool.awaitErr("height 2000000 of 3800000");
                HttpClient http = HttpClient.newHttpClient();
                HttpRequest probe = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + httpPort + "/health/live"))
                        .build();
                await().ignoreExceptionsInstanceOf(IOException.class)
                        .untilAsserted(() -> assertThat(http.send(probe, BodyHandlers.ofString())
                                        .body())
                                .contains("block 2,000,000 of 3,800,000"));

                syncing = false;
                assertThat(pool.awaitPort()).isPositive();
            }
        } finally {
            proxy.stop(0);
        }
    }

    private void forward(HttpExchange exchange, Monerod daemon) throws IOException {
        try (exchange) {
            JsonNode request = JSON.readTree(exchange.getRequestBody());
            ObjectNode result = (ObjectNode) daemon.call(request.path("method").asText(), request.path("params"));
            if (syncing && result.has("synchronized")) {
                result.put("synchronized", false)
                        .put("height", 2_000_001)
                        .put("target_height", 3_800_001)
                        .put("outgoing_connections_count", peers);
            }
            byte[] body = JSON.writeValueAsBytes(Map.of("result", result));
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
        }
    }
}
