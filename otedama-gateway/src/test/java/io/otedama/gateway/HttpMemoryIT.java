package io.otedama.gateway;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.WorkerSnapshot;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Work;
import io.otedama.memory.Client;
import io.otedama.memory.Lease;
import io.otedama.memory.MemoryBudget;
import io.otedama.spi.PoolClock;
import io.otedama.testkit.Tags;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests what HTTP clients are charged, with real sockets. Loopback is a trusted proxy, so that it can stand for many visitors. */
@Tag(Tags.SLOW)
class HttpMemoryIT {
    private static final long LIMIT = 8L << 20;
    private static final String OPEN_API = "/api/v1/openapi.json";
    private static final Duration NEVER = Duration.ofMinutes(10);

    private final MemoryBudget budget = new MemoryBudget(LIMIT, PoolClock.system());
    private final GatewayRig rig = GatewayRig.open(builder -> builder.memoryBudget(budget)
            .proxies(List.of("127.0.0.1"))
            .limits(GatewayRig.LIMITS.withTimeouts(NEVER, NEVER)));
    private final List<Socket> sockets = new ArrayList<>();
    private final List<Lease> leases = new ArrayList<>();

    @AfterEach
    void everythingIsReleased() throws IOException {
        try (rig) {
            leases.forEach(Lease::release);
            for (Socket socket : sockets) {
                socket.close();
            }
        }
        await().until(() -> budget.usedBytes() == 0);
    }

    private static String request(String line, String visitor, String headers) {
        return line + " HTTP/1.1\r\nHost: localhost\r\nX-Forwarded-For: " + visitor + "\r\n" + headers + "\r\n";
    }

    private Socket send(String text) throws IOException {
        Socket socket = new Socket();
        sockets.add(socket);
        socket.setReceiveBufferSize(2_048);
        socket.setSoTimeout(60_000);
        socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), rig.port()));
        socket.getOutputStream().write(text.getBytes(ISO_8859_1));
        return socket;
    }

    /** Returns the headers of the next response, or what has arrived of them before the connection was closed. */
    private static String readHead(Socket socket) throws IOException {
        StringBuilder head = new StringBuilder();
        try {
            InputStream in = socket.getInputStream();
            for (int next; head.indexOf("\r\n\r\n", head.length() - 4) < 0 && (next = in.read()) >= 0; ) {
                head.append((char) next);
            }
        } catch (SocketException reset) {
            head.append("(reset)");
        }
        return head.toString();
    }

    private static byte[] readBody(Socket socket, String head) throws IOException {
        int length = Integer.parseInt(head.replaceFirst("(?si).*content-length: (\\d+).*", "$1"));
        byte[] body = socket.getInputStream().readNBytes(length);
        assertThat(body.length).isEqualTo(length);
        return body;
    }

    private int connections() {
        return Integer.parseInt(rig.gateway.health().facts().getOrDefault("connections", ""));
    }

    /** Fills the budget with working miners at different addresses, none of which can be displaced. */
    private void fillWithMiners() throws IOException {
        for (int i = 0; budget.usedBytes() + 4_096 <= LIMIT; i++) {
            Client miner =
                    budget.admit(InetAddress.getByAddress(new byte[] {10, 0, (byte) (i >> 8), (byte) i}), 0, () -> {});
            Objects.requireNonNull(miner).onWork(new Work(0, 1L << 40));
            Lease lease = miner.lease();
            leases.add(lease);
            assertThat(lease.resize(4_096)).isTrue();
        }
    }

    @Test
    void clientsThatDoNotReadAreClosedAndOtherVisitorsOfTheProxyAreNot() throws IOException {
        Socket bystander = send(request("GET " + OPEN_API, "192.0.2.1", ""));
        String head = readHead(bystander);

        for (int i = 0; i < 1_000; i++) {
            var unused = readHead(send(request("GET " + OPEN_API, "198.51.100." + i % 8, "")));
        }

        assertThat(budget.usedBytes()).isBetween(LIMIT / 2, LIMIT);
        assertThat(connections())
                .as("each holds its price and a piece, but no copy")
                .isBetween(100, 300);
        assertThat(rig.get("/health/live").statusCode()).isEqualTo(200);
        assertThat(new String(readBody(bystander, head), UTF_8))
                .isEqualTo(rig.get(OPEN_API).body());
    }

    @Test
    void aLongAccountIsChargedUntilItHasBeenRead() throws IOException {
        rig.source.extraWorkers = RigSource.workers(5_000).stream()
                .map(worker -> new WorkerSnapshot(
                        worker.id(),
                        RigPool.ALICE + ".w" + worker.id(),
                        RigPool.ALICE,
                        true,
                        Difficulty.of(1),
                        null,
                        1,
                        0,
                        worker.lastShareMillis(),
                        worker.hashrate()))
                .toList();
        String path = "/users/" + RigPool.ALICE;
        await().until(() -> rig.get(path).body().length() > 800_000);

        Socket bystander = send(request("GET " + path, "192.0.2.1", ""));
        String head = readHead(bystander);
        assertThat(budget.usedBytes()).isGreaterThan(800_000);
        for (int i = 0; i < 20; i++) {
            var unused = readHead(send(request("GET " + path, "198.51.100.1", "")));
            assertThat(budget.usedBytes()).isLessThanOrEqualTo(LIMIT);
        }

        long before = budget.usedBytes();
        assertThat(readBody(bystander, head).length).isGreaterThan(800_000);
        await().until(() -> budget.usedBytes() < before - 800_000);
    }

    @Test
    void probesAndOperatorsAreServedWhileMinersFillTheBudget() throws IOException {
        fillWithMiners();
        for (int i = 0; i < 50; i++) {
            var unused = send("GET /");
        }

        for (String probe : List.of("live", "ready", "startup")) {
            assertThat(readHead(send(request("GET /health/" + probe, "192.0.2.1", ""))))
                    .startsWith("HTTP/1.1 200");
        }
        String key = "Authorization: Bearer " + rig.adminKey + "\r\n";
        Socket operator = send(request("GET " + OPEN_API, "192.0.2.1", key));
        assertThat(readBody(operator, readHead(operator)).length).isGreaterThan(100_000);
        for (String path : List.of("/api/v1/pool", "/")) {
            assertThat(readHead(send(request("GET " + path, "192.0.2.1", ""))))
                    .startsWith("HTTP/1.1 503")
                    .containsIgnoringCase("Retry-After: 1");
        }
    }

    @Test
    void unfinishedHeadersAndBodiesAndPipelinedRequestsAreCharged() throws IOException {
        String padding = "X-Padding: " + "x".repeat(15_000) + "\r\n";
        for (String text : List.of(
                "GET / HTTP/1.1\r\n" + "a:b\r\n".repeat(100) + padding,
                request("POST /api/v1/admin/keys", "192.0.2.1", "Content-Length: 65536\r\n") + "{",
                request("GET " + OPEN_API, "192.0.2.1", "").repeat(100))) {
            Socket socket = send(text);
            await().until(() -> budget.usedBytes() > 64_000);
            socket.close();
            await().until(() -> budget.usedBytes() == 0);
        }
    }

    @Test
    void aWebSocketIsChargedWithItsState() throws IOException {
        try (RawLiveClient client = new RawLiveClient(rig.port())) {
            await().until(() -> rig.gateway.liveClients() == 1);
            long idle = budget.usedBytes();
            assertThat(idle).isGreaterThan(16_000);

            client.send("{\"subscribe\":[\"pool\"]}");

            await().until(() -> budget.usedBytes() > idle + 500);
        }
    }

    @Test
    void bodiesAreCompressedOnlyForClientsThatAcceptIt() throws IOException {
        for (String path : List.of(OPEN_API, "/assets/app.js")) {
            HttpResponse<String> plain = rig.get(path, "Accept-Encoding", "br, gzip;q=0");
            assertThat(plain.headers().firstValue("Content-Encoding")).isEmpty();

            Socket socket = send(request("HEAD " + path, "192.0.2.1", "")
                    + request("GET " + path, "192.0.2.1", "Accept-Encoding: gzip;q=0.5, br\r\n"));
            assertThat(readHead(socket)).startsWith("HTTP/1.1 200");
            String head = readHead(socket);
            assertThat(head).startsWith("HTTP/1.1 200").containsIgnoringCase("Content-Encoding: gzip");
            try (InputStream body = new GZIPInputStream(new ByteArrayInputStream(readBody(socket, head)))) {
                assertThat(new String(body.readAllBytes(), UTF_8)).isEqualTo(plain.body());
            }
        }
    }
}
