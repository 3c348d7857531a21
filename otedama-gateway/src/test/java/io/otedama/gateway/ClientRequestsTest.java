package io.otedama.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.event.PoolEvent;
import io.otedama.gateway.http.PublicAccess;
import io.otedama.gateway.route.HealthProbe;
import io.otedama.spi.ComponentHealth;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The API tolerates common client conventions and explains client mistakes. */
class ClientRequestsTest {
    private static final String PAYOUT_ACTIONS = "/api/v1/admin/payout/";
    private static GatewayRig rig;

    @BeforeAll
    static void open() {
        rig = GatewayRig.open(PublicAccess.MINERS);
    }

    @AfterAll
    static void close() {
        rig.close();
    }

    private static String detail(HttpResponse<String> response) {
        return GatewayRig.json(response).get("detail").textValue();
    }

    @Test
    void parameterlessActionAcceptsOnlyAnEmptyBodyOrObject() {
        assertThat(rig.admin("POST", PAYOUT_ACTIONS + "run", null).statusCode()).isEqualTo(200);
        assertThat(rig.admin("POST", PAYOUT_ACTIONS + "run", "").statusCode()).isEqualTo(200);
        assertThat(rig.admin("POST", PAYOUT_ACTIONS + "run", " {}\n").statusCode())
                .isEqualTo(200);
        assertThat(rig.admin("DELETE", "/api/v1/admin/tokens/some-id", "{}").statusCode())
                .isEqualTo(204);
        HttpResponse<String> more = rig.admin("POST", PAYOUT_ACTIONS + "run", "{\"amount\":5}");
        assertThat(more.statusCode()).isEqualTo(400);
        assertThat(detail(more)).isEqualTo("This route takes no request body: omit it, or send {}");
        assertThat(rig.admin("POST", PAYOUT_ACTIONS + "run", "now").statusCode())
                .isEqualTo(400);
    }

    @Test
    void bodyMayBeOmittedWhenAllFieldsAreOptional() {
        assertThat(rig.admin("POST", PAYOUT_ACTIONS + "book", null).statusCode())
                .isEqualTo(200);
        HttpResponse<String> nameless = rig.admin("POST", "/api/v1/admin/keys", null);
        assertThat(nameless.statusCode()).isEqualTo(400);
        assertThat(detail(nameless)).isEqualTo("the body needs a string 'name'");
    }

    /** A request must not be executed in part: the ignored field may be the one that was meant to limit it. */
    @Test
    void rejectsUnknownOrDuplicateFieldsBeforeMovingFunds() {
        long before = rig.pool.pool.payouts().orElseThrow().status().completedRuns();
        String correct = "/api/v1/admin/ledger/correct";
        String order = "{\"from\":\"pool:reserve\",\"to\":\"" + RigPool.BOB + "\",\"reason\":\"a test\"";
        assertRejected(PAYOUT_ACTIONS + "approve?coin=", null, "'coin' is empty");
        assertRejected(PAYOUT_ACTIONS + "approve?coin=%20", null, "'coin' is empty");
        assertRejected(PAYOUT_ACTIONS + "approve?coin=a&coin=b", null, "'coin' is in the query twice");
        assertRejected(PAYOUT_ACTIONS + "release?Coin=NMC", null, "Did you mean 'coin'?");
        assertRejected(PAYOUT_ACTIONS + "run?dryRun=true", null, "The query has 'dryRun'");
        assertRejected(PAYOUT_ACTIONS + "run", "{\"coin\":\"NMC\"}", "'coin' belongs in the query");
        assertRejected(PAYOUT_ACTIONS + "book", "{\"txid\":null}", "'txid' is null");
        assertRejected(
                correct + "?dryRun=true",
                order + ",\"amount\":1}",
                "'dryRun' is in the query, but belongs in the body");
        assertRejected(correct, order + ",\"amount\":1,\"dryRun\":null}", "'dryRun' is null");
        assertRejected(correct, order + ",\"amount\":null}", "'amount' is null");
        assertRejected(correct, order + ",\"amount\":1,\"amount\":2}", "duplicate key");
        assertRejected(correct, order + ",\"dryrun\":true}", "Did you mean 'dryRun'?");
        assertThat(rig.pool.pool.payouts().orElseThrow().status().completedRuns())
                .isEqualTo(before);
    }

    private static void assertRejected(String path, String body, String expectedDetail) {
        HttpResponse<String> response = rig.admin("POST", path, body);
        assertThat(response.statusCode()).as(path + " " + body).isEqualTo(400);
        assertThat(detail(response)).contains(expectedDetail);
    }

    @Test
    void readRoutesRejectUnknownOrInvalidQueryParameters() {
        for (String path : List.of("hashrate?account=", "blocks?limt=5", "workers?sort=", "pool?coin=NMC")) {
            assertThat(rig.get("/api/v1/" + path).statusCode()).as(path).isEqualTo(400);
        }
        for (String path : List.of("blocks?cursor=", "events?after=", "workers?search=&limit=5")) {
            assertThat(rig.get("/api/v1/" + path).statusCode()).as(path).isEqualTo(200);
        }
        assertThat(rig.get("/health/live?now=1").statusCode()).isEqualTo(200);
    }

    @Test
    void healthDetailTextRequiresACredential() {
        for (String path : List.of("/health/ready", "/health/live", "/api/v1/components", "/api/v1/nodes")) {
            assertThat(GatewayRig.json(rig.get(path)).findValuesAsText("detail"))
                    .as(path)
                    .isNotEmpty()
                    .allMatch(String::isEmpty);
            assertThat(GatewayRig.json(rig.admin("GET", path, null)).findValuesAsText("detail"))
                    .as(path)
                    .anyMatch(detail -> !detail.isEmpty());
        }
        assertThat(rig.get("/health/ready", "Authorization", "Bearer old").statusCode())
                .as("a probe is answered whatever it sends")
                .isEqualTo(200);
        ComponentHealth redacted = HealthProbe.redacted(ComponentHealth.degraded("node", "http://10.0.0.1:8332 is away")
                .with("workFrom", "10.0.0.1:8332")
                .with("workHeight", 7)
                .with(ComponentHealth.down("10.0.0.1:8332", "/var/lib/pool is full")));
        assertThat(redacted)
                .isEqualTo(ComponentHealth.degraded("node", "")
                        .with("workHeight", 7)
                        .with(ComponentHealth.down("node 1", "")));
    }

    @Test
    void getRoutesAlsoSupportHead() {
        for (String path : List.of("/", "/assets/app.js", "/api/v1/pool", "/health/live", "/metrics")) {
            HttpResponse<String> head = rig.send("HEAD", path, null, null);
            assertThat(head.statusCode()).as(path).isEqualTo(200);
            assertThat(head.body()).as(path).isEmpty();
            assertThat(head.headers().firstValue("Content-Type"))
                    .as(path)
                    .isEqualTo(rig.get(path).headers().firstValue("Content-Type"));
        }
        assertThat(rig.send("HEAD", PAYOUT_ACTIONS + "run", rig.adminKey, null).statusCode())
                .isEqualTo(405);
    }

    @Test
    void basicAuthForAReverseProxyIsNotTreatedAsACredential() {
        String[] login = {"Authorization", "Basic dmlzaXRvcjpwYXNzd29yZA=="};
        assertThat(rig.get("/api/v1/pool", login).statusCode()).isEqualTo(200);
        HttpResponse<String> unauthorized = rig.get("/api/v1/admin/bans", login);
        assertThat(unauthorized.statusCode()).isEqualTo(401);
        assertThat(detail(unauthorized)).contains("Authorization: Bearer");
    }

    @Test
    void poolReportsTheCoinUnitOfItsChain() {
        JsonNode pool = GatewayRig.json(rig.get("/api/v1/pool"));
        assertThat(pool.path("network").textValue()).isEqualTo("bitcoin-regtest");
        assertThat(pool.path("coinUnit").textValue()).isEqualTo("BTC");
    }

    @Test
    void rejectsCursorThatDoesNotBelongToTheList() {
        for (String list : List.of("blocks", "rounds", "payments", "miners", "workers")) {
            for (String cursor : List.of("abc", "!!!", "MQ==x")) {
                HttpResponse<String> response = rig.get("/api/v1/" + list + "?cursor=" + cursor);
                assertThat(response.statusCode()).as(list + " " + cursor).isEqualTo(400);
                assertThat(detail(response)).as(list + " " + cursor).startsWith("The cursor does not belong");
            }
        }
    }

    @Test
    void eventsArePaginatedLikeOtherLists() {
        for (int i = 0; i < 5; i++) {
            rig.source.publish(new PoolEvent.StateChanged(i, "RUNNING"));
        }
        JsonNode all =
                GatewayRig.json(rig.get("/api/v1/events?after=0&limit=500")).get("items");
        List<JsonNode> paged = new ArrayList<>();
        String next = "0";
        while (next != null) {
            JsonNode page = GatewayRig.json(rig.get("/api/v1/events?limit=2&cursor=" + next));
            page.get("items").forEach(paged::add);
            next = page.get("next").textValue();
        }
        assertThat(paged).hasSizeGreaterThanOrEqualTo(5).startsWith(all.get(0), all.get(1), all.get(2));
    }

    @Test
    void jobEventsCanBeFilteredOutOfTheEventList() {
        rig.source.publish(new PoolEvent.StateChanged(7, "RUNNING"));
        for (int i = 0; i < 50; i++) {
            rig.source.publish(new PoolEvent.JobIssued(i, "a1", 10, false));
        }
        assertThat(GatewayRig.json(rig.get("/api/v1/events")).findValuesAsText("type"))
                .contains("job");
        assertThat(GatewayRig.json(rig.get("/api/v1/events?jobs=false")).findValuesAsText("type"))
                .contains("state")
                .doesNotContain("job");
        assertThat(rig.get("/api/v1/events?jobs=no").statusCode()).isEqualTo(400);
    }

    @Test
    void rejectsHashrateRangeEndingInTheFarFuture() {
        HttpResponse<String> response = rig.get("/api/v1/hashrate?from=1&to=" + Long.MAX_VALUE);
        assertThat(response.statusCode()).isEqualTo(400);
        assertThat(detail(response)).contains("milliseconds since 1970");
        assertThat(rig.get("/api/v1/hashrate?to=" + Long.MAX_VALUE).statusCode())
                .isEqualTo(200);
    }
}
