package io.otedama.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.WorkerSnapshot;
import io.otedama.chain.Hash256;
import io.otedama.event.PoolEvent;
import io.otedama.gateway.http.ApiRoute;
import io.otedama.gateway.view.PoolCard;
import io.otedama.gateway.view.PoolSite;
import io.otedama.metrics.BestShares;
import io.otedama.metrics.HashrateSnapshot;
import io.otedama.metrics.WorkerStatistics;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Every public route, searched for the addresses and devices that the operator has chosen not to publish. */
@Tag(Tags.SLOW)
class PrivacyTest {
    private static final String DEVICE = "Antminer";
    private static final String OWNER = "carol";
    private static final String WORKER = OWNER + ".rig";
    private static final String ALICE_PAGE = "/api/v1/miners/" + RigPool.ALICE;

    private static GatewayRig open(boolean leaderboard, boolean devices) {
        PoolSite site = new PoolSite(null, null, leaderboard, devices, false, Map.of(), true);
        return GatewayRig.open(builder -> builder.card(PoolCard.of("rig").withSite(site)));
    }

    /** The paths of all GET routes, with one miner's names in place of their parameters. */
    private static List<String> paths(GatewayRig rig) {
        return rig.gateway.routes().stream()
                .filter(ApiRoute::isRead)
                .map(route -> route.path()
                        .replace("{hash}", rig.pool.mature.toString())
                        .replace("{name}", WORKER)
                        .replaceAll("\\{[a-z]+}", OWNER))
                .toList();
    }

    private static void addWorkerWithDevice(GatewayRig rig) {
        long now = System.currentTimeMillis();
        WorkerStatistics statistics = new WorkerStatistics();
        statistics.loggedIn(DEVICE + " S19", now);
        rig.source.extraWorkers = List.of(new WorkerSnapshot(
                77,
                WORKER,
                OWNER,
                true,
                null,
                null,
                1,
                0,
                now,
                new HashrateSnapshot(1, 1, 1, 1),
                BestShares.NONE.with(1e9, now),
                statistics.activity()));
        await().until(() -> rig.get("/api/v1/workers/" + WORKER).statusCode() == 200);
    }

    private static PoolEvent blockOfAlice() {
        return new PoolEvent.BlockFound(1, 987_654, Hash256.ZERO, RigPool.ALICE_RIG, 50);
    }

    private static String liveBlockEvent(GatewayRig rig, String host) throws IOException {
        try (RawLiveClient client = new RawLiveClient(rig.port(), host)) {
            client.send("{\"subscribe\":[\"blocks\",\"pool\"]}");
            client.awaitText("\"topic\":\"pool\"");
            rig.source.publish(blockOfAlice());
            client.awaitText("block-found");
            return client.awaitText("}}");
        }
    }

    @Test
    void disabledLeaderboardHidesAddressListsButNotMinerPages() throws IOException {
        try (GatewayRig rig = open(false, true)) {
            addWorkerWithDevice(rig);
            rig.source.publish(blockOfAlice());
            for (String path : paths(rig)) {
                assertThat(rig.get(path).body()).as(path).doesNotContain(RigPool.ALICE, RigPool.BOB);
            }
            assertThat(liveBlockEvent(rig, "127.0.0.1")).contains("987654").doesNotContain(RigPool.ALICE);

            for (String list : List.of("", "/workers", "/payments", "/credits", "/statement", "/hashrate")) {
                assertThat(rig.get(ALICE_PAGE + list).statusCode()).as(list).isEqualTo(200);
            }
            assertThat(rig.admin("GET", "/api/v1/miners", null).body()).contains(RigPool.ALICE);
        }
    }

    @Test
    void withoutDeviceStatisticsOnlyTheOwnerAndTheOperatorSeeADevice() {
        try (GatewayRig rig = open(true, false)) {
            addWorkerWithDevice(rig);
            for (String path : paths(rig)) {
                assertThat(rig.get(path).body()).as(path).doesNotContain(DEVICE + " S19");
            }
            assertThat(rig.admin("GET", "/api/v1/workers", null).body()).contains(DEVICE);

            String alice = GatewayRig.json(rig.admin(
                            "POST",
                            "/api/v1/admin/tokens",
                            "{\"scopes\":[\"miner\"],\"seconds\":600,\"subject\":\"" + RigPool.ALICE + "\"}"))
                    .get("token")
                    .asText();
            assertThat(rig.getAs(alice, "/api/v1/workers").body())
                    .contains(WORKER)
                    .doesNotContain(DEVICE);
        }
    }

    @Test
    void dnsRebindingToAWildcardListenerRevealsNoAddress() throws IOException {
        try (GatewayRig rig = GatewayRig.open(
                builder -> builder.listen(new InetSocketAddress(0)).origins(List.of("http://stats.example")))) {
            rig.source.publish(blockOfAlice());
            String rebound = "evil.example:" + rig.port();
            for (String path : paths(rig)) {
                assertThat(get(rig, path, rebound)).as(path).doesNotContain(RigPool.ALICE, RigPool.BOB);
            }
            assertThat(liveBlockEvent(rig, "evil.example")).contains("987654").doesNotContain(RigPool.ALICE);
            assertThat(get(rig, "/api/v1/miners", rebound)).contains(" 403 ", "httpOrigins");

            // A public pool behind address translation looks the same, so everything else is served.
            for (String path : List.of("/", "/api/v1/pool", "/metrics", "/health/ready", ALICE_PAGE)) {
                assertThat(get(rig, path, rebound)).as(path).startsWith("HTTP/1.1 200 ");
            }
            for (String host : List.of("stats.example:" + rig.port(), "behind-a-proxy.example")) {
                assertThat(get(rig, "/api/v1/miners", host)).as(host).contains(RigPool.ALICE);
            }
            assertThat(liveBlockEvent(rig, "stats.example")).contains(RigPool.ALICE);
        }
    }

    /** The JDK's HTTP client does not let its caller choose the Host header. */
    private static String get(GatewayRig rig, String path, String host) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), rig.port())) {
            socket.setSoTimeout(60_000);
            String request = "GET " + path + " HTTP/1.1\r\nHost: " + host + "\r\nConnection: close\r\n\r\n";
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
        }
    }
}
