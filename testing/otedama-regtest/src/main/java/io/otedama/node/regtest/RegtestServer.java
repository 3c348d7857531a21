package io.otedama.node.regtest;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.otedama.internal.ByteArrays;
import io.otedama.internal.Threads;
import io.otedama.node.regtest.rpc.Json;
import io.otedama.node.regtest.rpc.RpcArguments;
import io.otedama.node.regtest.rpc.RpcError;
import io.otedama.node.regtest.rpc.RpcMethod;
import io.otedama.node.regtest.rpc.RpcMethods;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ThreadPoolExecutor;
import org.jspecify.annotations.Nullable;

/**
 * Serves a {@link RegtestChain} like a coin daemon: JSON-RPC over HTTP with basic authentication, on a free loopback
 * port. Several servers may share a chain, simulating nodes that are always in sync.
 *
 * <p>Thread-safe. Its threads do not keep the JVM alive. {@link #close()} ends them all, including pending long polls,
 * and leaves the chain open.
 */
public final class RegtestServer implements AutoCloseable {
    /** The maximum number of concurrent requests, including long polls. */
    public static final int MAX_THREADS = 32;

    /** The maximum number of requests queued for a thread; further connections are dropped. */
    public static final int MAX_WAITING = 256;

    /** The maximum number of pending faults, across all methods. */
    private static final int MAX_FAULTS = 10_000;

    private static final int PASSWORD_BYTES = 18;
    private static final Duration MEMPOOL_PAUSE = Duration.ofSeconds(60);
    private static final String NO_DELAY = "sun.net.httpserver.nodelay";

    static {
        // The JDK's server sends headers and body separately; without TCP_NODELAY each response waits 40 ms for an ACK.
        if (System.getProperty(NO_DELAY) == null) {
            System.setProperty(NO_DELAY, "true");
        }
    }

    private final HttpServer http;
    private final ThreadPoolExecutor executor;
    private final RegtestChain chain;
    private final String user;
    private final String password;
    private final byte[] authorization;
    private final RpcMethods methods;

    /** The faults to inject into the next calls of each method, in the order added. Guarded by this. */
    private final Map<String, Deque<Fault>> faults = new HashMap<>();

    private volatile Set<String> forbidden = Set.of();

    /** A fault injected into one call. */
    private interface Fault {
        /** Returns the response to send, or null to close the connection instead. */
        RpcMethods.@Nullable Response respond(JsonNode request) throws InterruptedException;
    }

    private RegtestServer(RegtestChain chain, String user, String password, int port, Duration mempoolPause)
            throws IOException {
        this.chain = chain;
        this.user = user;
        this.password = password;
        byte[] secret = (user + ':' + password).getBytes(StandardCharsets.UTF_8);
        this.authorization =
                ("Basic " + Base64.getEncoder().encodeToString(secret)).getBytes(StandardCharsets.ISO_8859_1);
        this.methods = new RpcMethods(methods(chain, mempoolPause));
        this.executor = Threads.pool("regtest-rpc", MAX_THREADS, MAX_WAITING);
        this.http = HttpServer.create(new InetSocketAddress("127.0.0.1", port), 0);
        http.createContext("/", this::handle);
        http.setExecutor(executor);
        // The server's own thread inherits daemon status from this one.
        Thread starter = Threads.of("regtest-start", http::start);
        starter.start();
        Threads.joinUninterruptibly(starter);
    }

    /** Returns all RPC methods of a chain's daemon, by name. */
    static Map<String, RpcMethod> methods(RegtestChain chain, Duration mempoolPause) {
        Map<String, RpcMethod> methods = new HashMap<>();
        new ChainCalls(chain.state()).register(methods);
        new RawTransactionCalls(chain.state()).register(methods);
        new WalletCalls(chain.state()).register(methods);
        methods.replaceAll((name, method) -> arguments ->
                chain.locked(s -> Optional.ofNullable(method.call(arguments))).orElse(null));
        new MiningCalls(chain, mempoolPause).register(methods);
        if (chain.consensus().isMerged()) {
            new AuxBlockCalls(chain).register(methods);
        }
        if (chain.consensus().isLegacy()) {
            LegacyCalls.register(methods);
        }
        methods.put("help", a -> help(new TreeSet<>(methods.keySet()), Funding.supportedOptions(chain.consensus()), a));
        return methods;
    }

    /** Implements {@code help}: lists all methods, or describes the options of one. */
    private static String help(Set<String> names, Set<String> fundOptions, RpcArguments arguments) {
        if (!arguments.has(0)) {
            return "== Regtest ==\n" + String.join("\n", names);
        }
        String name = arguments.text(0, "command");
        if (!names.contains(name)) {
            return "help: unknown command: " + name + "\n";
        }
        return name.equals("fundrawtransaction") ? name + " \"hexstring\" ( options )\n" + fundOptions : name;
    }

    /** Starts a server with the user {@code regtest} and a generated password. */
    public static RegtestServer start(RegtestChain chain) {
        byte[] secret = ByteArrays.random(new SecureRandom(), PASSWORD_BYTES);
        return start(chain, "regtest", Base64.getUrlEncoder().withoutPadding().encodeToString(secret));
    }

    /**
     * Starts a server.
     *
     * @param user letters and digits
     * @param password without characters that a URL would have to escape
     */
    public static RegtestServer start(RegtestChain chain, String user, String password) {
        return start(chain, user, password, 0);
    }

    /**
     * Like {@link #start(RegtestChain, String, String)} on a given port, for example to restart a server where clients
     * expect it.
     *
     * @param port 0 for any free port
     */
    public static RegtestServer start(RegtestChain chain, String user, String password, int port) {
        return start(chain, user, password, port, MEMPOOL_PAUSE);
    }

    static RegtestServer start(RegtestChain chain, String user, String password, int port, Duration mempoolPause) {
        try {
            return new RegtestServer(chain, user, password, port, mempoolPause);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot start the regtest server on loopback port " + port, e);
        }
    }

    /** Returns {@code http://user:password@127.0.0.1:port}. */
    public String url() {
        return "http://" + user + ':' + password + "@127.0.0.1:" + port();
    }

    /** Returns the URL without user and password. */
    public URI endpoint() {
        return URI.create("http://127.0.0.1:" + port());
    }

    /** Returns the TCP port that was bound. */
    public int port() {
        return http.getAddress().getPort();
    }

    /** Returns the user name that JSON-RPC clients must send. */
    public String user() {
        return user;
    }

    /** Returns the password that JSON-RPC clients must send. */
    public String password() {
        return password;
    }

    /** Returns the chain that this server exposes. */
    public RegtestChain chain() {
        return chain;
    }

    /** Returns a new address of this node's wallet, as {@code getnewaddress} does. Let a pool that pays from that wallet mine to it. */
    public String newWalletAddress() {
        return chain.locked(state -> state.wallet().newAddress());
    }

    /**
     * For tests: executes the next {@code times} calls of a method but closes the connection instead of responding.
     * Faults for one method occur in the order in which they were added.
     */
    public void dropAnswers(String method, int times) {
        addFault(method, times, request -> {
            methods.call(request);
            return null;
        });
    }

    /** For tests: fails the next {@code times} calls of a method with an error, without executing them. */
    public void failCalls(String method, int times, int code, String message) {
        addFault(method, times, request -> RpcMethods.errorResponse(request, new RpcError(code, message)));
    }

    /** For tests: closes the connection on the next {@code times} calls of a method, without executing them. */
    public void dropCalls(String method, int times) {
        addFault(method, times, request -> null);
    }

    /** For tests: delays the next {@code times} calls of a method before executing them. */
    public void delayCalls(String method, int times, Duration delay) {
        addFault(method, times, request -> Threads.sleep(delay.toMillis()) ? methods.call(request) : null);
    }

    /**
     * For tests: returns the given result for the next {@code times} calls of a method, without executing them.
     *
     * @param resultJson the {@code result}, as JSON
     */
    public void fakeAnswers(String method, int times, String resultJson) {
        try {
            JsonNode fakeResult = Json.parse(resultJson.getBytes(StandardCharsets.UTF_8));
            addFault(method, times, request -> RpcMethods.success(request, fakeResult));
        } catch (IOException e) {
            throw new IllegalArgumentException("not JSON: " + resultJson, e);
        }
    }

    /** For tests: forbids these methods from now on, as {@code rpcwhitelist} would. */
    public void forbid(Set<String> methods) {
        forbidden = Set.copyOf(methods);
    }

    /** For tests: discards all pending faults. */
    public synchronized void clearFaults() {
        faults.clear();
    }

    private synchronized void addFault(String method, int times, Fault fault) {
        if (times < 0 || faults.values().stream().mapToInt(Deque::size).sum() + times > MAX_FAULTS) {
            throw new IllegalArgumentException("at most " + MAX_FAULTS + " faults can be pending");
        }
        faults.computeIfAbsent(method, m -> new ArrayDeque<>()).addAll(Collections.nCopies(times, fault));
    }

    private synchronized @Nullable Fault nextFault(String method) {
        Deque<Fault> pending = faults.get(method);
        return pending == null ? null : pending.poll();
    }

    /** Stops the server, closing all connections and ending all threads. Idempotent. */
    @Override
    public void close() {
        executor.shutdownNow();
        http.stop(0);
        if (!Threads.shutdownAndWait(executor, 10_000)
                && !Thread.currentThread().isInterrupted()) {
            throw new IllegalStateException("the regtest server's threads did not stop");
        }
    }

    /** Describes the server without its password. */
    @Override
    public String toString() {
        return "regtest server " + endpoint() + " of " + chain;
    }

    /**
     * Handles one HTTP request on a server thread: checks the credentials and size, parses the JSON and dispatches the
     * call.
     */
    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            if (!isAuthorized(exchange)) {
                exchange.getResponseHeaders().set("WWW-Authenticate", "Basic realm=\"jsonrpc\"");
                exchange.sendResponseHeaders(401, -1);
            } else if (!exchange.getRequestMethod().equals("POST")) {
                send(exchange, 405, "JSONRPC server handles only POST requests".getBytes(StandardCharsets.UTF_8));
            } else {
                respond(exchange);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // The server is shutting down, which closes the connection.
        }
    }

    private boolean isAuthorized(HttpExchange exchange) {
        String header = exchange.getRequestHeaders().getFirst("Authorization");
        return header != null && MessageDigest.isEqual(header.getBytes(StandardCharsets.ISO_8859_1), authorization);
    }

    private void respond(HttpExchange exchange) throws IOException, InterruptedException {
        byte[] body;
        try (InputStream in = exchange.getRequestBody()) {
            body = in.readNBytes(Json.MAX_REQUEST_BYTES + 1);
        }
        if (body.length > Json.MAX_REQUEST_BYTES) {
            exchange.getResponseHeaders().set("Connection", "close");
            exchange.sendResponseHeaders(413, -1);
            return;
        }
        JsonNode request;
        try {
            request = Json.parse(body);
        } catch (IOException e) {
            send(exchange, RpcMethods.parseErrorResponse());
            return;
        }
        String method = request.path("method").asText("");
        if (forbidden.contains(method)) {
            exchange.sendResponseHeaders(403, -1);
            return;
        }
        Fault fault = nextFault(method);
        RpcMethods.Response response = fault == null ? methods.call(request) : fault.respond(request);
        if (response != null) {
            send(exchange, response);
        } // Otherwise closing the exchange closes the connection.
    }

    private static void send(HttpExchange exchange, RpcMethods.Response response) throws IOException {
        exchange.getResponseHeaders().set("Content-Type", "application/json");
        send(exchange, response.status(), Json.write(response.body()));
    }

    private static void send(HttpExchange exchange, int status, byte[] body) throws IOException {
        exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
        exchange.getResponseBody().write(body);
    }
}
