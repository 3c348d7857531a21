package io.otedama.pool;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;

/** Forwards JSON-RPC calls to a real daemon, and changes the block templates that it returns. */
final class CorruptingProxy implements AutoCloseable {

    private static final ObjectMapper JSON = new ObjectMapper();

    volatile Consumer<ObjectNode> corruption = template -> {};

    private final URI daemon;
    private final HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    CorruptingProxy(RealDaemon daemon) throws IOException {
        this.daemon = daemon.node().rpcUrl();
        server.createContext("/", this::forward);
        server.setExecutor(threads);
        server.start();
    }

    /** Returns the name under which a pool reports this node. */
    String name() {
        return "127.0.0.1:" + server.getAddress().getPort();
    }

    String url() {
        return "http://" + LitecoinNode.USER + ":" + LitecoinNode.PASSWORD + "@" + name();
    }

    private void forward(HttpExchange exchange) throws IOException {
        try (exchange) {
            HttpRequest request = HttpRequest.newBuilder(daemon)
                    .header("Authorization", exchange.getRequestHeaders().getFirst("Authorization"))
                    .POST(BodyPublishers.ofByteArray(exchange.getRequestBody().readAllBytes()))
                    .build();
            HttpResponse<byte[]> response = client.send(request, BodyHandlers.ofByteArray());
            byte[] body = response.body();
            JsonNode json = JSON.readTree(body);
            if (json.path("result") instanceof ObjectNode result && result.has("coinbasevalue")) {
                corruption.accept(result);
                body = JSON.writeValueAsBytes(json);
            }
            exchange.sendResponseHeaders(response.statusCode(), body.length);
            exchange.getResponseBody().write(body);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
