package io.otedama.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.WorkerSnapshot;
import io.otedama.gateway.http.PublicAccess;
import io.otedama.spi.MiningJob;
import io.otedama.testkit.FakeMiner;
import io.otedama.testkit.Tags;
import io.otedama.testkit.VirtualClock;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the lists of a pool with many workers. The clock is frozen, so no limit refills. */
@Tag(Tags.SLOW)
class LongListsTest {
    private final VirtualClock clock = new VirtualClock(1_700_000_000);

    private GatewayRig open(int workers) {
        List<WorkerSnapshot> extra = RigSource.workers(workers);
        GatewayRig rig =
                GatewayRig.open(builder -> builder.access(PublicAccess.MINERS).clock(clock));
        rig.source.extraWorkers = extra;
        clock.advance(Duration.ofSeconds(2));
        return rig;
    }

    @Test
    void anonymousSearchesAreLimitedButNeitherPagesNorOperators() {
        try (GatewayRig rig = open(20_000)) {
            String search = "/api/v1/workers?search=nobody";
            for (int i = 0; i < 100; i++) {
                assertThat(rig.get(search).statusCode()).isEqualTo(200);
            }
            HttpResponse<String> rejected = rig.get(search);

            assertThat(rejected.statusCode()).isEqualTo(503);
            assertThat(rejected.headers().firstValue("Retry-After")).contains("1");
            assertThat(rig.getAs(rig.adminKey, search).statusCode()).isEqualTo(200);
            for (String path : List.of("workers", "miners?search=nobody", "miners/farm07/workers?search=nobody")) {
                assertThat(rig.get("/api/v1/" + path).statusCode()).as(path).isEqualTo(200);
            }
        }
    }

    @Test
    void pagesOfAccountsAddUpToTheWholeList() {
        try (GatewayRig rig = open(500)) {
            for (String sort : List.of("hashrate", "account")) {
                String list = "/api/v1/miners?sort=" + sort;
                List<String> paged = new ArrayList<>();
                String cursor = "";
                while (cursor != null) {
                    JsonNode page = GatewayRig.json(rig.get(list + "&limit=7&cursor=" + cursor));
                    paged.addAll(page.findValuesAsText("account"));
                    cursor = page.path("next").textValue();
                }
                assertThat(paged)
                        .hasSizeGreaterThan(50)
                        .isEqualTo(GatewayRig.json(rig.get(list + "&limit=100")).findValuesAsText("account"));
            }
        }
    }

    @Test
    void anAccountWhoseWorkersWereAllEvictedIsStillACkpoolUser() throws InterruptedException {
        RigPool pool = new RigPool(false, builder -> builder.maxWorkers(1));
        try (var engine = pool.pool;
                GatewayRig rig = new GatewayRig(
                        pool,
                        builder ->
                                builder.pool(engine).access(PublicAccess.MINERS).clock(clock))) {
            for (String user : List.of(RigPool.ALICE_RIG, RigPool.BOB + ".rig")) {
                FakeMiner miner = FakeMiner.awaitLogin(pool.frontEnd, user);
                MiningJob job = pool.frontEnd.ingress().currentJob();
                miner.session.assign(job);
                var unused = miner.submit(
                        miner.solve(job, 1, miner.session.currentTarget().target(), job.networkTarget()));
                pool.frontEnd.lane().disconnect(miner.session);
            }
            assertThat(engine.evictedWorkers(RigPool.ALICE)).hasSize(1);
            clock.advance(Duration.ofSeconds(2));

            assertThat(GatewayRig.json(rig.get("/users/" + RigPool.ALICE)).findValuesAsText("workername"))
                    .containsExactly(RigPool.ALICE_RIG);
        }
    }
}
