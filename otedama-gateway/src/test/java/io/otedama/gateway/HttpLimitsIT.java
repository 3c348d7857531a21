package io.otedama.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.otedama.gateway.http.HttpLimits;
import io.otedama.testkit.Tags;
import io.otedama.testkit.VirtualClock;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** Tests the limits on HTTP clients, with real sockets. */
class HttpLimitsIT {
    private static Socket connect(GatewayRig rig) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), rig.port());
        socket.setSoTimeout(60_000);
        return socket;
    }

    /** Sends as much of the request as the server accepts, then reads until the connection closes. */
    private static String exchange(GatewayRig rig, String request) throws IOException {
        try (Socket socket = connect(rig)) {
            OutputStream out = socket.getOutputStream();
            try {
                out.write(request.getBytes(StandardCharsets.US_ASCII));
                out.flush();
            } catch (IOException e) {
                // The server rejected the request before all of it was sent.
            }
            return readAll(socket.getInputStream());
        }
    }

    private static String readAll(InputStream in) {
        StringBuilder text = new StringBuilder();
        try {
            for (int b = in.read(); b >= 0; b = in.read()) {
                text.append((char) b);
            }
        } catch (IOException e) {
            text.append("(reset)");
        }
        return text.toString();
    }

    private static String head(String line) {
        return line + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n";
    }

    @Test
    void rejectsOversizedHeadersAndRequestLines() throws Exception {
        try (GatewayRig rig = GatewayRig.open(builder -> builder)) {
            assertThat(exchange(rig, head("GET /health/live") + "\r\n")).startsWith("HTTP/1.1 200");
            String bomb = ("X-Bomb: " + "x".repeat(1_000) + "\r\n").repeat(200);
            assertThat(exchange(rig, head("GET /health/live") + bomb + "\r\n")).startsWith("HTTP/1.1 431");
            assertThat(exchange(rig, head("GET /" + "x".repeat(HttpLimits.MAX_LINE_BYTES)) + "\r\n"))
                    .matches("(?s)HTTP/1\\.[01] 414.*");
            assertThat(exchange(rig, "\0\1\2nonsense\r\n\r\n")).matches("(?s)HTTP/1\\.[01] 400.*");
            assertThat(rig.get("/health/live").statusCode()).isEqualTo(200);
        }
    }

    @Test
    void rejectsOversizedBodiesWithOrWithoutContentLength() throws Exception {
        try (GatewayRig rig = GatewayRig.open(builder -> builder)) {
            String keys = head("POST /api/v1/admin/keys") + "Content-Type: application/json\r\n";
            assertThat(exchange(rig, keys + "Content-Length: 10000000\r\n\r\n{"))
                    .startsWith("HTTP/1.1 413");
            String chunk = "4000\r\n" + "x".repeat(0x4000) + "\r\n";
            assertThat(exchange(rig, keys + "Transfer-Encoding: chunked\r\n\r\n" + chunk.repeat(8)))
                    .contains("413", "application/problem+json");
            assertThat(exchange(rig, head("GET /api/v1/pool") + "Transfer-Encoding: chunked\r\n\r\n" + chunk.repeat(8)))
                    .startsWith("HTTP/1.1 413");
            String atTheLimit = "{\"name\":\"" + "x".repeat(HttpLimits.MAX_BODY_BYTES - 40) + "\",\"scopes\":[]}";
            assertThat(rig.admin("POST", "/api/v1/admin/keys", atTheLimit).statusCode())
                    .isEqualTo(400);
            String text = head("POST /api/v1/admin/keys") + "Authorization: Bearer " + rig.adminKey + "\r\n"
                    + "Content-Type: text/plain\r\nContent-Length: 2\r\n\r\n{}";
            assertThat(exchange(rig, text)).startsWith("HTTP/1.1 415");
        }
    }

    @Test
    void rejectsDeeplyNestedJson() {
        try (GatewayRig rig = GatewayRig.open(builder -> builder)) {
            String deep = "{\"a\":" + "[".repeat(5_000) + "]".repeat(5_000) + "}";
            assertThat(rig.admin("POST", "/api/v1/admin/keys", deep).statusCode())
                    .isEqualTo(400);
        }
    }

    @Test
    @Tag(Tags.SLOW)
    void closesConnectionThatSendsHeadersTooSlowly() throws Exception {
        HttpLimits limits = GatewayRig.LIMITS.withTimeouts(Duration.ofMillis(700), Duration.ofMillis(1_500));
        try (GatewayRig rig = GatewayRig.open(builder -> builder.limits(limits));
                Socket slow = connect(rig)) {
            OutputStream out = slow.getOutputStream();
            out.write("GET /health/live HTTP/1.1\r\n".getBytes(StandardCharsets.US_ASCII));
            CompletableFuture<String> end = CompletableFuture.supplyAsync(() -> {
                try {
                    return readAll(slow.getInputStream());
                } catch (IOException e) {
                    return "(reset)";
                }
            });
            await().pollInterval(Duration.ofMillis(100))
                    .atMost(60, TimeUnit.SECONDS)
                    .until(() -> {
                        try {
                            // Keep sending so that the idle timeout never fires.
                            out.write("X: y\r\n".getBytes(StandardCharsets.US_ASCII));
                            out.flush();
                        } catch (IOException e) {
                            return true;
                        }
                        return end.isDone();
                    });
            assertThat(end.get(60, TimeUnit.SECONDS)).doesNotContain("HTTP/1.1 200");
        }
    }

    @Test
    @Tag(Tags.SLOW)
    void closesConnectionThatSendsBodyTooSlowly() throws Exception {
        HttpLimits limits = GatewayRig.LIMITS.withTimeouts(Duration.ofMillis(700), Duration.ofMillis(1_500));
        try (GatewayRig rig = GatewayRig.open(builder -> builder.limits(limits));
                Socket slow = connect(rig)) {
            OutputStream out = slow.getOutputStream();
            String request = "POST /api/v1/admin/keys HTTP/1.1\r\nHost: localhost\r\n"
                    + "Content-Type: application/json\r\nContent-Length: 1000\r\n\r\n";
            out.write(request.getBytes(StandardCharsets.US_ASCII));
            await().pollInterval(Duration.ofMillis(100))
                    .atMost(60, TimeUnit.SECONDS)
                    .until(() -> {
                        try {
                            out.write(' ');
                            out.flush();
                            return rig.gateway
                                    .health()
                                    .facts()
                                    .get("connections")
                                    .equals("0");
                        } catch (IOException e) {
                            return true;
                        }
                    });
        }
    }

    @Test
    void idleConnectionsDoNotLockOutNewClients() throws Exception {
        Duration timeout = Duration.ofMinutes(10); // A long timeout keeps idle connections open.
        for (HttpLimits limits :
                List.of(GatewayRig.LIMITS.withConnections(50, 3, 1), GatewayRig.LIMITS.withConnections(3, 50, 1))) {
            List<Socket> idleSockets = new ArrayList<>();
            try (GatewayRig rig = GatewayRig.open(builder -> builder.limits(limits.withTimeouts(timeout, timeout)))) {
                for (int i = 0; i < 9; i++) {
                    Socket guest = connect(rig);
                    idleSockets.add(guest);
                    guest.getOutputStream()
                            .write("GET /api/v1/pool HTTP/1.1\r\nHost: localhost\r\n\r\n"
                                    .getBytes(StandardCharsets.US_ASCII));
                    assertThat(guest.getInputStream().read()).isEqualTo('H');
                }
                assertThat(rig.gateway.health().facts()).containsEntry("connections", "3");
                for (String path : List.of("/health/live", "/health/ready", "/metrics")) {
                    assertThat(exchange(rig, head("GET " + path) + "\r\n")).startsWith("HTTP/1.1 200");
                }
                assertThat(readAll(idleSockets.get(0).getInputStream()))
                        .as("the one that has been silent for the longest time made room")
                        .isNotNull();
            } finally {
                for (Socket socket : idleSockets) {
                    socket.close();
                }
            }
        }
    }

    @Test
    void rateLimitedAddressGetsRetryAfter() {
        // The clock is frozen because five requests can take a second on a busy host.
        VirtualClock clock = new VirtualClock(1_700_000_000);
        HttpLimits limits = HttpLimits.DEFAULT.withRate(1, 5);
        try (GatewayRig rig = GatewayRig.open(builder -> builder.clock(clock).limits(limits))) {
            for (int i = 0; i < 5; i++) {
                assertThat(rig.get("/api/v1/pool").statusCode()).isEqualTo(200);
            }
            clock.advance(Duration.ofMillis(500)); // Half of the time until the next request is allowed.
            HttpResponse<String> rejected = rig.get("/api/v1/pool");
            assertThat(rejected.statusCode()).isEqualTo(429);
            assertThat(rejected.headers().firstValueAsLong("Retry-After")).hasValue(1);
            for (String file : List.of("/", "/assets/app.js", "/assets/app.css")) {
                assertThat(rig.get(file).statusCode())
                        .as("a browser does not ask again for " + file)
                        .isEqualTo(200);
            }
            assertThat(rig.get("/health/live").statusCode())
                    .as("who is not told that the pool lives would restart it")
                    .isEqualTo(200);
        }
    }

    @Test
    void saturatedWorkerPoolRejectsRequestsWithoutBlockingTheEventLoop() throws Exception {
        HttpLimits limits = new HttpLimits(
                100, 100, 1_000_000, 1_000_000, 10, 2, 10, Duration.ofSeconds(10), Duration.ofSeconds(60));
        CountDownLatch gate = new CountDownLatch(1);
        ExecutorService clients = Executors.newCachedThreadPool();
        try (GatewayRig rig = GatewayRig.open(builder -> builder.limits(limits))) {
            rig.source.beforeSnapshot = () -> {
                try {
                    gate.await();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            };
            List<CompletableFuture<Integer>> responses = new ArrayList<>();
            int maxRequests = HttpLimits.WORKER_THREADS + 2;
            for (int i = 0; i < maxRequests + 4; i++) {
                responses.add(CompletableFuture.supplyAsync(
                        () -> rig.get("/api/v1/pool").statusCode(), clients));
            }
            await().until(() ->
                    responses.stream().filter(CompletableFuture::isDone).count() >= 4);
            assertThat(rig.get("/api/v1/nothing").statusCode())
                    .as("needs no thread")
                    .isEqualTo(404);
            assertThat(rig.get("/health/ready").statusCode())
                    .as("has a thread of its own")
                    .isEqualTo(200);
            assertThat(rig.get("/metrics").statusCode()).isEqualTo(200);
            assertThat(rig.admin("GET", "/api/v1/admin/payout", null).statusCode())
                    .as("guests keep no operator out")
                    .isEqualTo(200);
            gate.countDown();
            List<Integer> all = responses.stream().map(CompletableFuture::join).toList();
            assertThat(all).containsOnly(200, 503);
            assertThat(all.stream().filter(status -> status == 503).count()).isBetween(4L, 6L);
        } finally {
            gate.countDown();
            clients.shutdownNow();
        }
    }

    /** Covers pipelined requests, connections aborted in the middle of them, and malformed paths. */
    @Test
    void misbehavingClientsCauseNoLogWarnings() throws Exception {
        Logger log = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        String open = "GET /api/v1/luck HTTP/1.1\r\nHost: localhost\r\n\r\n";
        try (GatewayRig rig = GatewayRig.open(builder -> builder)) {
            log.addAppender(lines);
            assertThat(exchange(rig, open.repeat(40) + head("GET /api/v1/luck") + "\r\n")
                            .split("HTTP/1.1 200", -1))
                    .as("a few at once are answered")
                    .hasSize(42);
            exchange(rig, open.repeat(2_000) + head("GET /api/v1/luck") + "\r\n");
            for (int linger : List.of(0, 1)) {
                try (Socket aborted = connect(rig)) {
                    aborted.setSoLinger(true, linger);
                    aborted.getOutputStream()
                            .write((open.repeat(100)
                                            + "POST /api/v1/admin/keys HTTP/1.1\r\nHost: localhost\r\nContent-Length: 9\r\n\r\n{")
                                    .getBytes(StandardCharsets.US_ASCII));
                    assertThat(aborted.getInputStream().read()).isEqualTo('H');
                }
            }
            for (String path : List.of("/%zz", "/assets/%zz", "/users/%", "/?%zz", "/assets/app.js?a=%", "nothing")) {
                assertThat(exchange(rig, head("GET " + path) + "\r\n")).as(path).doesNotContain(" 500 ");
            }
            exchange(rig, "GET / HTTP/1.1\r\nConnection: close\r\n\r\n");
            await().atMost(60, TimeUnit.SECONDS)
                    .until(() -> rig.gateway.health().facts().get("connections").equals("0"));
        } finally {
            log.detachAppender(lines);
        }
        assertThat(lines.list)
                .filteredOn(line -> line.getLevel().isGreaterOrEqual(Level.WARN))
                .extracting(line -> line.getLoggerName() + ": " + line.getFormattedMessage())
                .isEmpty();
    }
}
