package io.otedama.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.WorkerSnapshot;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Target;
import io.otedama.gateway.http.PublicAccess;
import io.otedama.metrics.BestShares;
import io.otedama.metrics.HashrateSnapshot;
import io.otedama.testkit.FakeAddresses;
import io.otedama.testkit.FakeNode;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests what miners and their apps query most: best share, next payout, offline workers and address validation. */
class MinerSummaryTest {
    private static final String CAROL = FakeAddresses.of(7);
    private static final String MISTYPED = RigPool.BOB.replace("w508", "w509");
    private static final long NOW = System.currentTimeMillis();
    private static final double RATE = 1_000;

    private static GatewayRig rig;

    @BeforeAll
    static void open() {
        rig = GatewayRig.open(PublicAccess.MINERS);
        rig.source.extraWorkers = List.of(
                worker("busy", true, Duration.ZERO, 5),
                worker("mute", true, Duration.ofHours(1), 7_000.5),
                worker("away", false, Duration.ofMinutes(1), 3),
                worker("sold", false, Duration.ofDays(8), 2));
    }

    private static WorkerSnapshot worker(String name, boolean connected, Duration sinceLastShare, double best) {
        double rate = sinceLastShare.isZero() ? RATE : 0;
        return new WorkerSnapshot(
                name.hashCode(),
                CAROL + "." + name,
                CAROL,
                connected,
                Difficulty.ONE,
                null,
                1,
                0,
                NOW - sinceLastShare.toMillis(),
                new HashrateSnapshot(rate, rate, rate, rate),
                BestShares.NONE.with(best, NOW - Duration.ofDays(2).toMillis()));
    }

    @AfterAll
    static void close() {
        rig.close();
    }

    private static JsonNode get(String path) {
        HttpResponse<String> response = rig.get(path);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return GatewayRig.json(response);
    }

    @Test
    void minerSummaryShowsForecastAndOfflineWorkers() {
        JsonNode miner = get("/api/v1/miners/" + CAROL);
        double blockHashes =
                0x1p256 / Target.ofCompact(FakeNode.EASY_BITS).toBigInteger().doubleValue();
        long value = rig.pool.pool.snapshot().blocks().get(1).coinbaseValue();
        assertThat(miner.get("blockSeconds").asDouble()).isCloseTo(blockHashes / RATE, withinPercentage(0.001));
        assertThat(miner.get("dayEarnings").asDouble())
                .isCloseTo(86_400 * RATE / blockHashes * value, withinPercentage(0.001));
        assertThat(miner.get("nextPayout"))
                .hasToString(
                        "{\"by\":\"WALLET\",\"state\":\"IDLE\",\"at\":null,\"threshold\":10000,\"missing\":10000,\"needsApproval\":false}");
        assertThat(miner.at("/bestShare/ever").asDouble()).isEqualTo(7_000.5);
        assertThat(miner.at("/bestShare/today").isNull()).isTrue();
        assertThat(miner.get("silent").findValuesAsText("name")).containsExactly(CAROL + ".away", CAROL + ".mute");
    }

    @Test
    void compatibilityRoutesReturnBestSharesAndIgnoreExtraQueryParameters() throws IOException {
        assertThat(get("/users/" + CAROL + "?t=1").get("bestever").asLong()).isEqualTo(7_000);
        assertThat(get("/users/" + CAROL).get("bestshare")).hasToString("7000");
        JsonNode alice = get("/users/" + RigPool.ALICE);
        assertThat(alice.at("/worker/0/bestshare").isIntegralNumber()).isTrue();
        assertThat(alice.get("authorised").asLong()).isPositive();
        assertThat(alice.get("shares").asLong())
                .as("a sum of difficulties, which are tiny here, and not a count")
                .isZero();
        JsonNode client = get("/api/client/" + CAROL + "?t=1&t=");
        assertThat(client.get("bestDifficulty").asDouble()).isEqualTo(7_000.5);
        assertThat(client.at("/workers/1/bestDifficulty").asText()).isEqualTo("7000.50");

        List<String> lines = rig.get("/pool/pool.status?t=1").body().lines().toList();
        assertThat(lines).hasSize(3);
        assertThat(GatewayRig.JSON.readTree(lines.get(0)).fieldNames())
                .toIterable()
                .containsExactly("runtime", "lastupdate", "Users", "Workers", "Idle", "Disconnected");
        assertThat(lines.get(0)).contains("\"Disconnected\":2");
        assertThat(lines.get(1)).startsWith("{\"hashrate1m\":\"").contains("hashrate15m", "hashrate6hr", "hashrate7d");
        assertThat(lines.get(2)).startsWith("{\"diff\":").contains("\"bestshare\":7000,\"SPS1m\":");
        assertThat(rig.get("/api/v1/pool?t=1").statusCode()).isEqualTo(400);
    }

    @Test
    void addressValidationMatchesLogin() {
        String typed = RigPool.BOB.toUpperCase(Locale.ROOT) + ".rig";
        assertThat(get("/api/v1/addresses/" + typed).get("account").asText()).isEqualTo(RigPool.BOB);
        assertThat(get("/api/v1/addresses/" + MISTYPED).get("problem").asText()).contains("checksum");
    }

    @Test
    void minerCredentialRequiresAValidAccountAsSubject() {
        for (String list : List.of("tokens", "keys")) {
            assertThat(createCredential(list, MISTYPED)).contains("400", "checksum");
            assertThat(createCredential(list, " " + RigPool.BOB))
                    .as("a login accepts it too")
                    .startsWith("201");
            assertThat(createCredential(list, RigPool.ALICE_RIG)).contains("400", "write " + RigPool.ALICE + "\"");
            assertThat(createCredential(list, RigPool.BOB.toUpperCase(Locale.ROOT)))
                    .startsWith("201");
            assertThat(createCredential(list, FakeAddresses.of(8)))
                    .as("one that has not mined yet")
                    .startsWith("201");
        }
    }

    @Test
    void keyCannotBeRevokedThroughTheTokenRoute() {
        String id = GatewayRig.json(rig.admin("GET", "/api/v1/admin/keys", null))
                .at("/items/0/id")
                .asText();
        assertThat(rig.admin("DELETE", "/api/v1/admin/tokens/" + id, null).body())
                .contains("use DELETE /api/v1/admin/keys/" + id);
    }

    private static String createCredential(String list, String subject) {
        String extraFields = list.equals("keys") ? "\"name\":\"m\"" : "\"seconds\":60";
        HttpResponse<String> response = rig.admin(
                "POST",
                "/api/v1/admin/" + list,
                "{\"scopes\":[\"miner\"],\"subject\":\"" + subject + "\"," + extraFields + "}");
        return response.statusCode() + " " + response.body();
    }
}
