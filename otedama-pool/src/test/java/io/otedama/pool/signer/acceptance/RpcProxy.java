package io.otedama.pool.signer.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.otedama.pool.LitecoinNode;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;

/**
 * A loopback proxy for JSON-RPC that records the methods and signatures that pass. It handles each request under its
 * own monitor, which a test can take to hold requests back.
 */
final class RpcProxy implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();

    final Set<String> methods = ConcurrentHashMap.newKeySet();
    final Set<String> signatures = ConcurrentHashMap.newKeySet();

    /** Is asked at {@code before METHOD} and {@code after METHOD} whether to drop the connection there. */
    volatile Predicate<String> drops = point -> false;

    private final HttpServer server;
    private final SSLContext tls;
    private final int target;

    record Response(int status, String body) {}

    /** @param tls for both sides, or null for plain HTTP */
    RpcProxy(SSLContext tls, int target) throws IOException {
        this.tls = tls;
        this.target = target;
        server = tls == null ? HttpServer.create() : HttpsServer.create();
        if (server instanceof HttpsServer secure) {
            secure.setHttpsConfigurator(new HttpsConfigurator(tls));
        }
        server.bind(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/", this::forward);
        server.start();
    }

    int port() {
        return server.getAddress().getPort();
    }

    private synchronized void forward(HttpExchange exchange) throws IOException {
        try (exchange) {
            String request = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            List<String> called = JSON.readTree(request).findValuesAsText("method");
            methods.addAll(called);
            if (drops.test("before " + called.get(0))) {
                return;
            }
            Response response = post(tls, target, exchange.getRequestURI().getPath(), request);
            if (called.contains(SignerFixture.SIGN) && response.status == HttpURLConnection.HTTP_OK) {
                signatures.addAll(JSON.readTree(response.body).findValuesAsText("hex"));
            }
            if (!drops.test("after " + called.get(0))) {
                byte[] body = response.body.getBytes(UTF_8);
                exchange.sendResponseHeaders(response.status, body.length);
                exchange.getResponseBody().write(body);
            }
        }
    }

    /** Sends one request to a loopback port, on a new connection and with the daemon's credentials. */
    static Response post(SSLContext tls, int port, String path, String request) throws IOException {
        URI url = URI.create((tls == null ? "http" : "https") + "://127.0.0.1:" + port + path);
        HttpURLConnection connection = (HttpURLConnection) url.toURL().openConnection();
        if (connection instanceof HttpsURLConnection secure) {
            secure.setSSLSocketFactory(tls.getSocketFactory());
            secure.setHostnameVerifier((host, session) -> true); // The key is the identity.
        }
        byte[] credentials = (LitecoinNode.USER + ":" + LitecoinNode.PASSWORD).getBytes(UTF_8);
        byte[] body = request.getBytes(UTF_8);
        connection.setRequestProperty(
                "Authorization", "Basic " + Base64.getEncoder().encodeToString(credentials));
        connection.setRequestProperty("Connection", "close");
        connection.setFixedLengthStreamingMode(body.length); // Otherwise the JDK repeats a failed request.
        connection.setDoOutput(true);
        try {
            connection.getOutputStream().write(body);
            int status = connection.getResponseCode();
            InputStream in =
                    status == HttpURLConnection.HTTP_OK ? connection.getInputStream() : connection.getErrorStream();
            return new Response(status, in == null ? "" : new String(in.readAllBytes(), UTF_8));
        } finally {
            connection.disconnect();
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
