package io.otedama.pool;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** A proxy between a pool and its daemon that interrupts one RPC call, before or after forwarding it. */
final class CuttingProxy implements AutoCloseable {
    private final HttpServer http;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final URI daemon;
    private volatile String method = "";
    private volatile boolean forwardFirst;
    private volatile Runnable action = () -> {};

    CuttingProxy(URI daemon) throws IOException {
        this.daemon = daemon;
        this.http = HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
        http.createContext("/", this::handle);
        http.setExecutor(threads); // Some calls block until a new block arrives.
        http.start();
    }

    int port() {
        return http.getAddress().getPort();
    }

    /**
     * Runs the action at the next call of the given RPC method, and sends the caller no response.
     *
     * @param processed whether the daemon processes the call first
     */
    void cut(String rpcMethod, boolean processed, Runnable action) {
        forwardFirst = processed;
        this.action = action;
        method = rpcMethod;
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            byte[] request = exchange.getRequestBody().readAllBytes();
            boolean cut = !method.isEmpty() && new String(request, StandardCharsets.UTF_8).contains('"' + method + '"');
            HttpURLConnection response = cut && !forwardFirst ? null : forward(exchange, request);
            if (cut) {
                method = "";
                action.run();
                return;
            }
            if (response != null) {
                send(exchange, response);
            }
        }
    }

    private HttpURLConnection forward(HttpExchange exchange, byte[] request) throws IOException {
        HttpURLConnection connection = (HttpURLConnection)
                daemon.resolve(exchange.getRequestURI().getRawPath()).toURL().openConnection();
        connection.setDoOutput(true);
        connection.setRequestProperty(
                "Authorization", exchange.getRequestHeaders().getFirst("Authorization"));
        try (OutputStream out = connection.getOutputStream()) {
            out.write(request);
        }
        connection.getResponseCode();
        return connection;
    }

    private static void send(HttpExchange exchange, HttpURLConnection response) throws IOException {
        int status = response.getResponseCode();
        try (InputStream in = status < 400 ? response.getInputStream() : response.getErrorStream()) {
            byte[] body = in.readAllBytes();
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    @Override
    public void close() {
        http.stop(0);
        threads.shutdownNow();
    }
}
