package io.otedama.release;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.otedama.node.rpc.JsonRpcClient;
import io.otedama.node.rpc.NodeEndpoint;
import io.otedama.node.rpc.RpcLimits;
import io.otedama.testkit.FreePort;
import io.otedama.testkit.MissingTool;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;

/** A bitcoind on regtest, without peers, behind an RPC proxy that can drop block submissions. */
final class Knots implements AutoCloseable {
    private final int rpcPort = FreePort.find();
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Semaphore drops = new Semaphore(0);
    private final JsonRpcClient rpc = new JsonRpcClient(NodeEndpoint.parse(urlOf(rpcPort)), RpcLimits.DEFAULT);
    private final HttpServer proxy = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    private final Process daemon;
    private volatile String droppedHeader = "";

    /** Skips the calling test if there is none. */
    static Path executable() {
        return Optional.ofNullable(System.getenv("OTEDAMA_BITCOIND"))
                .map(Path::of)
                .filter(Files::isRegularFile)
                .orElseGet(() -> MissingTool.skip("Name a bitcoind in OTEDAMA_BITCOIND"));
    }

    Knots(Path directory) throws IOException {
        Files.writeString(Files.createDirectories(directory).resolve("bitcoin.conf"), """
                regtest=1
                [regtest]
                listen=0
                connect=0
                natpmp=0
                upnp=0
                dnsseed=0
                fixedseeds=0
                discover=0
                listenonion=0
                rpcbind=127.0.0.1
                rpcallowip=127.0.0.1
                rpcport=%s
                rpcuser=user
                rpcpassword=secret
                fallbackfee=0.0001
                keypool=10
                # On a short chain the wallet can choose lock time 21, which Knots rejects as a parasite.
                rejectparasites=0
                """.formatted(rpcPort));
        ProcessBuilder command = new ProcessBuilder(executable().toString(), "-datadir=" + directory)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        command.environment().put("HOME", directory.toString());
        daemon = command.start();
        proxy.setExecutor(threads);
        proxy.createContext("/", this::forward);
        proxy.start();
    }

    void awaitReady() {
        await().atMost(Duration.ofMinutes(3))
                .failFast("bitcoind has exited", () -> !daemon.isAlive())
                .ignoreExceptions()
                .until(() -> call("getblockcount").isNumber());
    }

    /** Returns the URL of the proxy. */
    String url() {
        return urlOf(proxy.getAddress().getPort());
    }

    private static String urlOf(int port) {
        return "http://user:secret@127.0.0.1:" + port;
    }

    JsonNode call(String method, Object... parameters) {
        return rpc.call(method, parameters);
    }

    /** Closes the connection of the next submissions of one block, without forwarding them. */
    void dropSubmissions(String headerHex, int count) {
        droppedHeader = headerHex;
        drops.release(count);
    }

    int dropsLeft() {
        return drops.availablePermits();
    }

    private void forward(HttpExchange exchange) throws IOException {
        try (exchange) {
            String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            if (body.contains("\"submitblock\"") && body.contains(droppedHeader) && drops.tryAcquire()) {
                return;
            }
            HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + rpcPort
                            + exchange.getRequestURI().getRawPath()))
                    .header("Authorization", exchange.getRequestHeaders().getFirst("Authorization"))
                    .POST(HttpRequest.BodyPublishers.ofString(body))
                    .build();
            HttpResponse<byte[]> response = client.send(request, HttpResponse.BodyHandlers.ofByteArray());
            exchange.sendResponseHeaders(response.statusCode(), response.body().length);
            exchange.getResponseBody().write(response.body());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        daemon.destroyForcibly().onExit().join();
        proxy.stop(0);
        threads.shutdownNow();
        rpc.close();
    }
}
