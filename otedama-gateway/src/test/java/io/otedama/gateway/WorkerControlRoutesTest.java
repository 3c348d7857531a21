package io.otedama.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.gateway.view.PoolSource;
import io.otedama.security.AddressRange;
import io.otedama.security.Guard;
import io.otedama.security.GuardConfig;
import io.otedama.security.GuardedConnection;
import io.otedama.session.MinerSession;
import io.otedama.testkit.FakeMiner;
import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the operator learns about one worker, and what everybody else does not. */
class WorkerControlRoutesTest {
    private static final String WORKER = "/api/v1/admin/workers/" + RigPool.ALICE_RIG;
    private static final String FARM = "203.0.113.7";
    private static final String OFFICE = "198.51.100.9";

    private final RigPool pool = new RigPool(
            false,
            builder -> builder.guard(GuardConfig.builder()
                    .allow(List.of(AddressRange.parse(OFFICE)))
                    .build()));
    private final GatewayRig rig = new GatewayRig(pool, builder -> builder.pool(PoolSource.of(pool.pool)));

    @AfterEach
    void stop() {
        rig.close();
        pool.pool.close();
    }

    private JsonNode read(String path) {
        return GatewayRig.json(rig.admin("GET", path, null));
    }

    @Test
    void listsEachAddressWithItsConnectionsAndWhoElseABanWouldHit() {
        pool.connectFrom(FARM, RigPool.ALICE_RIG);
        pool.connectFrom(FARM, RigPool.ALICE_RIG);
        pool.connectFrom(FARM, RigPool.ALICE + ".second");
        pool.connectFrom(FARM, RigPool.BOB).close();
        pool.connectFrom(OFFICE, RigPool.ALICE_RIG);
        pool.connectFrom("fe80:0:0:0:0:0:0:1%eth0", RigPool.ALICE_RIG).close();
        rig.admin("POST", "/api/v1/admin/bans", "{\"network\":\"203.0.113.0/24\",\"seconds\":600}");

        JsonNode worker = read(WORKER);

        assertThat(worker.findValuesAsText("address")).containsExactly(FARM, OFFICE, "fe80:0:0:0:0:0:0:1");
        assertThat(worker.findValuesAsText("connections")).containsExactly("2", "1", "0");
        assertThat(worker.findValuesAsText("otherWorkers")).containsExactly("1", "0", "0");
        assertThat(worker.findValuesAsText("banned")).containsExactly("true", "false", "false");
        assertThat(worker.findValuesAsText("bannable")).containsExactly("true", "false", "true");
        assertThat(rig.admin("GET", WORKER + "x", null).statusCode()).isEqualTo(404);
    }

    /** The addresses are only texts for the guard; nothing connects to them. */
    @ParameterizedTest
    @ValueSource(strings = {FARM, "2001:db8:0:0:1:2:3:4"})
    void banningAWorkerSparesTheOthersAtItsAddress(String address) throws IOException {
        Guard guard = pool.pool.guard().orElseThrow();
        GuardedConnection culprit = guard.open(InetAddress.getByName(address));
        GuardedConnection neighbour = guard.open(InetAddress.getByName(address));
        assertThat(culprit.worker(RigPool.ALICE_RIG)).isNotNull();
        assertThat(neighbour.worker(RigPool.BOB)).isNotNull();
        pool.connectFrom(address, RigPool.ALICE_RIG);
        String subject = address + " " + RigPool.ALICE_RIG;

        rig.admin("POST", "/api/v1/admin/bans", "{\"network\":\"" + subject + "\",\"seconds\":600}");

        assertThat(culprit.tick(System.nanoTime())).as("closed").isTrue();
        assertThat(neighbour.tick(System.nanoTime())).as("closed").isFalse();
        assertThat(read(WORKER).findValuesAsText("workerBanned")).containsExactly("true");
        rig.admin("DELETE", "/api/v1/admin/bans/" + GatewayRig.encode(subject), null);
        assertThat(culprit.refusal(RigPool.ALICE_RIG)).isNull();
    }

    @Test
    void offlineWorkerKeepsItsAddressWhichOnlyTheOperatorSees() {
        FakeMiner miner = pool.connect(RigPool.ALICE_RIG);
        pool.mine(miner, 1);
        miner.session.close();

        assertThat(read(WORKER).findValuesAsText("address")).containsExactly(miner.remoteAddress());
        assertThat(read(WORKER).findValuesAsText("connections")).containsExactly("0");
        assertThat(rig.get(WORKER).statusCode()).isEqualTo(401);
        await().until(() -> rig.get("/api/v1/workers/" + RigPool.ALICE_RIG).statusCode() == 200);
        for (String path : List.of("workers", "workers/" + RigPool.ALICE_RIG, "miners/" + RigPool.ALICE, "events")) {
            assertThat(read("/api/v1/" + path).toString()).doesNotContain(miner.remoteAddress());
        }
    }

    @Test
    void addressesAreLimitedAndDisconnectedOnesMakeRoom() {
        List<MinerSession> sessions = IntStream.rangeClosed(1, 16)
                .mapToObj(i -> pool.connectFrom("192.0.2." + i, RigPool.ALICE_RIG))
                .toList();
        assertThat(read(WORKER).path("addresses")).hasSize(16);
        assertThat(read(WORKER).path("unlistedConnections").asInt()).isZero();

        MinerSession unlisted = pool.connectFrom(FARM, RigPool.ALICE_RIG);
        assertThat(read(WORKER).path("unlistedConnections").asInt()).isOne();
        sessions.get(3).close();
        pool.connectFrom(FARM, RigPool.ALICE_RIG);
        unlisted.close();

        assertThat(read(WORKER).findValuesAsText("address"))
                .hasSize(16)
                .contains(FARM)
                .doesNotContain("192.0.2.4");
        assertThat(read(WORKER).findValuesAsText("connections")).containsOnly("1");
        assertThat(read(WORKER).path("unlistedConnections").asInt()).isZero();
    }

    @Test
    void pinOfAWorkerThatHasLeftIsListedUntilItIsRemoved() {
        MinerSession session = pool.connectFrom(FARM, RigPool.ALICE_RIG);
        rig.admin("PUT", WORKER + "/difficulty", "{\"difficulty\":512}");
        session.close();

        assertThat(read("/api/v1/admin/pins").path("items"))
                .hasToString("[{\"name\":\"" + RigPool.ALICE_RIG + "\",\"fixedDifficulty\":\"512\"}]");
        assertThat(read(WORKER).path("fixedDifficulty").asText()).isEqualTo("512");
        rig.admin("DELETE", WORKER + "/difficulty", null);
        assertThat(read("/api/v1/admin/pins").path("items")).isEmpty();
    }

    @Test
    void errorsNameTheirField() {
        assertThat(fieldsOf("PUT", WORKER + "/difficulty", "{\"difficulty\":\"fast\"}"))
                .containsExactly("difficulty");
        for (String network : List.of("everybody", OFFICE, OFFICE + " rig", "203.0.113.0/24 rig", "1".repeat(65))) {
            assertThat(fieldsOf("POST", "/api/v1/admin/bans", "{\"network\":\"" + network + "\",\"seconds\":60}"))
                    .containsExactly("network");
        }
        assertThat(fieldsOf("POST", "/api/v1/admin/keys", "{\"name\":\"x\",\"scopes\":[\"miner\"]}"))
                .containsExactly("subject");
        assertThat(fieldsOf("POST", "/api/v1/admin/payout/paid", "{\"txid\":\"ab\",\"amounts\":{}}"))
                .containsExactly("txid");
        assertThat(fieldsOf(
                        "POST",
                        "/api/v1/admin/ledger/correct",
                        "{\"from\":\"pool:fee\",\"to\":\"nobody\",\"reason\":\"x\"}"))
                .containsExactly("to");
    }

    private List<String> fieldsOf(String method, String path, String body) {
        return GatewayRig.json(rig.admin(method, path, body)).findValuesAsText("field");
    }
}
