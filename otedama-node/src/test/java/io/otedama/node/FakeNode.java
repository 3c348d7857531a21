package io.otedama.node;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.otedama.chain.Network;
import io.otedama.node.rpc.NodeEndpoint;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A fake coin daemon: a real HTTP server on loopback with a scripted chain. Faults seen on real nodes can be injected
 * per method, or for all methods with {@code "*"}.
 */
public final class FakeNode implements AutoCloseable {
    public static final String USER = "pool";
    public static final String PASSWORD = "s3cret-pa55word";

    private static final int NO_RESPONSE = -1;
    private static final ObjectMapper MAPPER = new ObjectMapper(JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxStringLength(Integer.MAX_VALUE)
                    .build())
            .build());

    private final FakeChain chain;
    private final Map<String, Fault> faults = new ConcurrentHashMap<>();
    private final Map<String, AtomicInteger> counts = new ConcurrentHashMap<>();
    private final AtomicInteger activeCalls = new AtomicInteger();
    private final AtomicInteger maxActiveCalls = new AtomicInteger();
    private final CountDownLatch released = new CountDownLatch(1);
    private final ExecutorService threads = Executors.newCachedThreadPool(task -> {
        Thread thread = new Thread(task, "fake-node");
        thread.setDaemon(true);
        return thread;
    });
    private final int port;
    private final HeldPort heldPort = new HeldPort();
    private HttpServer server;
    private volatile String password = PASSWORD;

    /** Responds in place of the node. */
    @FunctionalInterface
    public interface Fault {
        Reply respond(JsonNode request) throws InterruptedException;
    }

    /** HTTP status and body. */
    public record Reply(int status, String body) {}

    /** An exception that is sent as a JSON-RPC error. */
    static final class RpcError extends RuntimeException {
        private static final long serialVersionUID = 1L;

        final int code;

        RpcError(int code, String message) {
            super(message);
            this.code = code;
        }
    }

    public FakeNode(Network network) {
        this(new FakeChain(network));
    }

    public FakeNode(FakeChain chain) {
        this.chain = chain;
        this.server = listen(0);
        this.port = server.getAddress().getPort();
    }

    private HttpServer listen(int onPort) {
        try {
            HttpServer s = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), onPort), 0);
            s.setExecutor(threads);
            s.createContext("/", this::handle);
            s.start();
            return s;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public FakeChain chain() {
        return chain;
    }

    public String url() {
        return "http://" + USER + ":" + PASSWORD + "@127.0.0.1:" + port;
    }

    public String plainUrl() {
        return "http://127.0.0.1:" + port;
    }

    public NodeEndpoint endpoint() {
        return NodeEndpoint.parse(url());
    }

    public String name() {
        return "127.0.0.1:" + port;
    }

    /** Sets the password that the node accepts. */
    public void password(String value) {
        password = value;
    }

    public void fault(String method, Fault fault) {
        faults.put(method, fault);
    }

    public void clearFaults() {
        faults.clear();
    }

    /** Returns how often the method was called. */
    public int calls(String method) {
        return counts.computeIfAbsent(method, m -> new AtomicInteger()).get();
    }

    /** Returns the highest number of concurrent calls, excluding {@code submitblock}. */
    public int maxConcurrentCalls() {
        return maxActiveCalls.get();
    }

    /** Simulates the death of the process. */
    public void stop() {
        server.stop(0);
        heldPort.hold(port);
    }

    /** Simulates a restart of the process at the same address. */
    public void restart() {
        heldPort.release();
        server = listen(port);
    }

    public static Fault status(int status, String body) {
        return request -> new Reply(status, body);
    }

    public static Fault error(int code, String message) {
        return request -> {
            throw new RpcError(code, message);
        };
    }

    /** Returns a fault that reads the request and closes the connection. */
    public static Fault hangUp() {
        return request -> new Reply(NO_RESPONSE, "");
    }

    /** Returns a fault that does not respond until the node is closed. */
    public Fault hang() {
        return request -> {
            released.await();
            return new Reply(200, "");
        };
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            Reply reply = respond(exchange);
            if (reply.status() == NO_RESPONSE) {
                return;
            }
            byte[] body = reply.body().getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(reply.status(), body.length == 0 ? -1 : body.length);
            if (body.length > 0) {
                exchange.getResponseBody().write(body);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private Reply respond(HttpExchange exchange) throws IOException, InterruptedException {
        JsonNode request = MAPPER.readTree(exchange.getRequestBody());
        String expected =
                "Basic " + Base64.getEncoder().encodeToString((USER + ":" + password).getBytes(StandardCharsets.UTF_8));
        if (!expected.equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
            return new Reply(401, "");
        }
        String method = request.path("method").asText();
        counts.computeIfAbsent(method, m -> new AtomicInteger()).incrementAndGet();
        Fault fault = faults.getOrDefault(method, faults.get("*"));
        int counted = method.equals("submitblock") ? 0 : 1;
        maxActiveCalls.accumulateAndGet(activeCalls.addAndGet(counted), Math::max);
        try {
            if (fault != null) {
                return fault.respond(request);
            }
            return respond(request);
        } catch (RpcError e) {
            return reply(request, 500, null, Map.of("code", e.code, "message", e.getMessage()));
        } finally {
            activeCalls.addAndGet(-counted);
        }
    }

    /** Returns the normal response, without any fault. */
    public Reply respond(JsonNode request) throws InterruptedException {
        return reply(request, 200, chain.call(request.path("method").asText(), request.path("params")), null);
    }

    /** Builds the JSON-RPC envelope of a response. */
    public static Reply reply(JsonNode request, int status, Object result, Object error) {
        Map<String, Object> body = new LinkedHashMap<>();
        body.put("result", result);
        body.put("error", error);
        body.put("id", request.path("id").asLong());
        try {
            return new Reply(status, MAPPER.writeValueAsString(body));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        released.countDown();
        chain.close();
        server.stop(0);
        heldPort.release();
        threads.shutdownNow();
    }
}
