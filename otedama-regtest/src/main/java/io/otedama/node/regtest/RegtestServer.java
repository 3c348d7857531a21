package io.otedama.node.regtest;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import io.otedama.internal.Threads;
import io.otedama.node.regtest.rpc.Json;
import io.otedama.node.regtest.rpc.RpcArguments;
import io.otedama.node.regtest.rpc.RpcError;
import io.otedama.node.regtest.rpc.RpcMethod;
import io.otedama.node.regtest.rpc.RpcMethods;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ThreadPoolExecutor;

/**
 * Serves a {@link RegtestChain} as a coin daemon would: JSON-RPC over HTTP with basic authentication, on a free port of
 * the loopback address. Several servers may serve the same chain, as several nodes that are always in step.
 *
 * <p>Any thread. {@link #close()} ends every thread, waiting long polls included; the chain lives on. None of them keeps a program alive.
 */
public final class RegtestServer implements AutoCloseable {
    /** Requests worked on at a time, long polls included. */
    public static final int MAX_THREADS = 32;

    /** Requests that wait for a thread; further connections are dropped. */
    public static final int MAX_WAITING = 256;

    private static final int PASSWORD_BYTES = 18;
    private static final Duration MEMPOOL_PAUSE = Duration.ofSeconds(60);
    private static final String NO_DELAY = "sun.net.httpserver.nodelay";

    static {
        // The JDK's server sends headers and body apart; without this each answer waits 40 ms for an acknowledgement.
        if (System.getProperty(NO_DELAY) == null) {
            System.setProperty(NO_DELAY, "true");
        }
    }

    private final HttpServer http;
    private final ThreadPoolExecutor threads;
    private final RegtestChain chain;
    private final String user;
    private final String password;
    private final RpcFaults faults = new RpcFaults();

    private RegtestServer(RegtestChain chain, String user, String password, int port, Duration mempoolPause)
            throws IOException {
        this.chain = chain;
        this.user = user;
        this.password = password;
        this.threads = Threads.pool("regtest-rpc", MAX_THREADS, MAX_WAITING);
        this.http =
                HttpServer.create(new InetSocketAddress(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}), port), 0);
        Map<String, RpcMethod> methods = new HashMap<>();
        new MiningCalls(chain, mempoolPause).register(methods);
        new ChainCalls(chain).register(methods);
        new RawTransactionCalls(chain).register(methods);
        if (chain.consensus.isMerged()) {
            new AuxBlockCalls(chain).register(methods);
        }
        new WalletCalls(chain).register(methods);
        if (chain.consensus.isOlder()) {
            OlderCalls.register(methods);
        }
        methods.put("help", a -> Json.nothing());
        List<String> names = methods.keySet().stream().sorted().toList();
        methods.put("help", a -> help(names, Funding.options(chain.consensus), a));
        http.createContext("/", new RpcEndpoint(new RpcMethods(methods)));
        http.setExecutor(threads);
        Thread starter =
                Threads.of("regtest-start", http::start); // the server's own thread is a daemon when this one is
        starter.start();
        Threads.awaitEnd(starter);
    }

    /** The names of all calls, or what one of them can be told. */
    private static JsonNode help(List<String> names, Set<String> fundOptions, RpcArguments arguments) {
        if (!arguments.has(0)) {
            return Json.text("== Regtest ==\n" + String.join("\n", names));
        }
        String name = arguments.text(0, "command");
        if (!names.contains(name)) {
            return Json.text("help: unknown command: " + name + "\n");
        }
        return Json.text(
                name.equals("fundrawtransaction") ? name + " \"hexstring\" ( options )\n" + fundOptions : name);
    }

    /** Starts a server with user {@code regtest} and a password of its own. */
    public static RegtestServer start(RegtestChain chain) {
        byte[] secret = new byte[PASSWORD_BYTES];
        new SecureRandom().nextBytes(secret);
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
     * As {@link #start(RegtestChain, String, String)} on a port of one's own: where a chain is expected again after its
     * process has died.
     *
     * @param port 0: any free one
     */
    public static RegtestServer start(RegtestChain chain, String user, String password, int port) {
        return start(chain, user, password, port, MEMPOOL_PAUSE);
    }

    static RegtestServer start(RegtestChain chain, String user, String password, int port, Duration mempoolPause) {
        try {
            return new RegtestServer(chain, user, password, port, mempoolPause);
        } catch (IOException e) {
            throw new UncheckedIOException("no regtest server on the loopback address, port " + port, e);
        }
    }

    /** {@code http://user:password@127.0.0.1:port}. */
    public String url() {
        return "http://" + user + ':' + password + "@127.0.0.1:" + port();
    }

    /** The address without user and password. */
    public URI endpoint() {
        return URI.create("http://127.0.0.1:" + port());
    }

    public int port() {
        return http.getAddress().getPort();
    }

    public String user() {
        return user;
    }

    public String password() {
        return password;
    }

    public RegtestChain chain() {
        return chain;
    }

    /**
     * For tests: works on the next {@code times} calls of a method as usual and breaks the connection instead of
     * answering. Faults of one method happen in the order they were asked for.
     */
    public void dropAnswers(String method, int times) {
        faults.add(method, new RpcFaults.Fault(Duration.ZERO, null, null, true), times);
    }

    /** For tests: refuses the next {@code times} calls of a method with an error, without working on them. */
    public void failCalls(String method, int times, int code, String message) {
        faults.add(method, new RpcFaults.Fault(Duration.ZERO, new RpcError(code, message), null, false), times);
    }

    /** For tests: breaks the connection at the next {@code times} calls of a method, without working on them. */
    public void dropCalls(String method, int times) {
        RpcError never = new RpcError(RpcError.MISC, "never sent");
        faults.add(method, new RpcFaults.Fault(Duration.ZERO, never, null, true), times);
    }

    /** For tests: works on the next {@code times} calls of a method only after a while. */
    public void delayCalls(String method, int times, Duration delay) {
        faults.add(method, new RpcFaults.Fault(delay, null, null, false), times);
    }

    /**
     * For tests: answers the next {@code times} calls of a method with a result of one's own, without working on them.
     *
     * @param resultJson the {@code result}, as JSON
     */
    public void fakeAnswers(String method, int times, String resultJson) {
        try {
            JsonNode lie = Json.parse(resultJson.getBytes(StandardCharsets.UTF_8));
            faults.add(method, new RpcFaults.Fault(Duration.ZERO, null, lie, false), times);
        } catch (IOException e) {
            throw new IllegalArgumentException("not JSON: " + resultJson, e);
        }
    }

    /** For tests: methods that the user may not call from now on, as {@code rpcwhitelist} has it. */
    public void forbid(Set<String> methods) {
        faults.forbid(methods);
    }

    /** For tests: forgets the faults that have not happened yet. */
    public void clearFaults() {
        faults.clear();
    }

    /** Stops serving, drops every connection, ends every thread. Repeatable. */
    @Override
    public void close() {

        threads.shutdownNow();
        http.stop(0);
        if (!Threads.finish(threads, 10_000) && !Thread.currentThread().isInterrupted()) {
            throw new IllegalStateException("threads of the regtest server do not end");
        }
    }

    /** Without the password. */
    @Override
    public String toString() {
        return "regtest server " + endpoint() + " of " + chain;
    }

    /** One HTTP request to one answer: password, size, JSON, call. On the server's threads. */
    private final class RpcEndpoint implements HttpHandler {

        private final byte[] authorization;
        private final RpcMethods methods;

        RpcEndpoint(RpcMethods methods) {
            byte[] secret = (user + ':' + password).getBytes(StandardCharsets.UTF_8);
            this.authorization =
                    ("Basic " + Base64.getEncoder().encodeToString(secret)).getBytes(StandardCharsets.ISO_8859_1);
            this.methods = methods;
        }

        @Override
        public void handle(HttpExchange exchange) throws IOException {
            try (exchange) {
                if (!isAuthorized(exchange)) {
                    exchange.getResponseHeaders().set("WWW-Authenticate", "Basic realm=\"jsonrpc\"");
                    exchange.sendResponseHeaders(401, -1);
                } else if (!exchange.getRequestMethod().equals("POST")) {
                    send(exchange, 405, "JSONRPC server handles only POST requests".getBytes(StandardCharsets.UTF_8));
                } else {
                    answer(exchange);
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt(); // the server closes; the connection with it
            }
        }

        private boolean isAuthorized(HttpExchange exchange) {
            String given = exchange.getRequestHeaders().getFirst("Authorization");
            return given != null && MessageDigest.isEqual(given.getBytes(StandardCharsets.ISO_8859_1), authorization);
        }

        private void answer(HttpExchange exchange) throws IOException, InterruptedException {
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
                send(exchange, RpcMethods.unreadable());
                return;
            }
            if (faults.isForbidden(request.path("method").asText(""))) {
                exchange.sendResponseHeaders(403, -1);
                return;
            }
            RpcFaults.Fault fault = faults.next(request.path("method").asText(""));
            if (!fault.delay().isZero() && !Threads.sleep(fault.delay().toMillis())) {
                return; // the server closes
            }
            RpcMethods.Answer answer = answer(request, fault);
            if (!fault.dropped()) {
                send(exchange, answer);
            } // else the end of this exchange closes the connection
        }

        private RpcMethods.Answer answer(JsonNode request, RpcFaults.Fault fault) throws InterruptedException {
            RpcError refusal = fault.error();
            JsonNode lie = fault.lie();
            if (refusal != null) {
                return RpcMethods.refusal(request.path("id"), refusal);
            }
            return lie != null ? RpcMethods.success(request.path("id"), lie) : methods.call(request);
        }

        private static void send(HttpExchange exchange, RpcMethods.Answer answer) throws IOException {
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            send(exchange, answer.status(), Json.write(answer.body()));
        }

        private static void send(HttpExchange exchange, int status, byte[] body) throws IOException {
            exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
            exchange.getResponseBody().write(body);
        }
    }
}
