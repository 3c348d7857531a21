package io.otedama.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/** An HTTP server on loopback that gives scripted responses in order, and then repeats the last one. */
final class ScriptedServer implements AutoCloseable {

    record Received(String method, String target, Headers headers, int clientPort) {}

    final List<Received> requests = new CopyOnWriteArrayList<>();

    private final HttpServer server;
    private final ExecutorService handlers = Executors.newCachedThreadPool();
    private final List<HttpHandler> script = new CopyOnWriteArrayList<>();

    private ScriptedServer(HttpServer server) throws IOException {
        this.server = server;
        server.bind(new InetSocketAddress("127.0.0.1", 0), 0);
        server.setExecutor(handlers);
        server.createContext("/", exchange -> {
            try (exchange) {
                next(exchange).handle(exchange);
            }
        });
        server.start();
    }

    static ScriptedServer plain() throws IOException {
        return new ScriptedServer(HttpServer.create());
    }

    static ScriptedServer withTls(SSLContext context) throws IOException {
        HttpsServer server = HttpsServer.create();
        server.setHttpsConfigurator(new HttpsConfigurator(context));
        return new ScriptedServer(server);
    }

    URI endpoint() {
        return URI.create((server instanceof HttpsServer ? "https" : "http") + "://127.0.0.1:"
                + server.getAddress().getPort());
    }

    /** Replaces the script and forgets the requests so far. */
    synchronized void respond(HttpHandler... responses) {
        requests.clear();
        script.clear();
        script.addAll(List.of(responses));
    }

    private synchronized HttpHandler next(HttpExchange exchange) {
        requests.add(new Received(
                exchange.getRequestMethod(),
                exchange.getRequestURI().toString(),
                exchange.getRequestHeaders(),
                exchange.getRemoteAddress().getPort()));
        return script.size() > 1 ? script.remove(0) : script.get(0);
    }

    /** @param headers names and values, alternating */
    static HttpHandler response(int status, String body, String... headers) {
        return exchange -> {
            exchange.getRequestBody().readAllBytes();
            for (int i = 0; i < headers.length; i += 2) {
                exchange.getResponseHeaders().add(headers[i], headers[i + 1]);
            }
            byte[] bytes = body.getBytes(UTF_8);
            exchange.sendResponseHeaders(status, bytes.length == 0 ? -1 : bytes.length);
            if (bytes.length > 0) {
                exchange.getResponseBody().write(bytes);
            }
        };
    }

    static HttpHandler error(int status, String code, String message, String... headers) {
        return response(status, "<Error><Code>" + code + "</Code><Message>" + message + "</Message></Error>", headers);
    }

    static HttpHandler stored() {
        return response(200, "", "ETag", "\"1\"");
    }

    static HttpHandler lastPage(String... keys) {
        return listing("<IsTruncated>false</IsTruncated>", keys);
    }

    static HttpHandler pageBefore(String token, String... keys) {
        return listing(
                "<IsTruncated>true</IsTruncated><NextContinuationToken>" + token + "</NextContinuationToken>", keys);
    }

    private static HttpHandler listing(String paging, String... keys) {
        return response(
                200,
                Stream.of(keys)
                        .map(key -> "<Contents><Key>" + key + "</Key><Size>1</Size></Contents>")
                        .collect(Collectors.joining(
                                "",
                                "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n"
                                        + "<ListBucketResult xmlns=\"http://s3.amazonaws.com/doc/2006-03-01/\">"
                                        + paging,
                                "</ListBucketResult>")));
    }

    /** Also interrupts the responses that are waiting. */
    @Override
    public void close() {
        handlers.shutdownNow();
        server.stop(0);
    }
}
