package io.otedama.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.chain.Difficulty;
import io.otedama.payout.PayoutTerms;
import io.otedama.spi.MiningJob;
import io.otedama.spi.SubmitResult;
import io.otedama.testkit.FakeMiner;
import io.otedama.testkit.Tags;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the API and the metrics show of trial blocks. */
@Tag(Tags.SLOW)
class TrialBlockViewsTest {

    private static final String POOL = "/api/v1/pool";

    private GatewayRig rig;

    @AfterEach
    void close() {
        rig.close();
        rig.pool.pool.close();
    }

    private JsonNode get(String path) {
        return GatewayRig.json(rig.get(path));
    }

    @Test
    void poolAndSoloMinerSeeTheAcceptedBlockAndOnlyMetricsNameTheNode() throws InterruptedException {
        rig = GatewayRig.over(RigPool.withoutScheme(builder -> builder.payout(PayoutTerms.parse("solo:fee=1%"))));
        rig.pool.node.judge = block -> Optional.of(SubmitResult.ACCEPTED);
        assertThat(get(POOL).at("/trialBlocks/verdict").isNull()).isTrue();
        rig.pool.connect(RigPool.HOSTILE_RIG);
        FakeMiner alice = rig.pool.connect(RigPool.ALICE_RIG);
        MiningJob job = rig.pool.frontEnd.ingress().currentJob();

        alice.submit(alice.solve(job, 1, Difficulty.MIN.toTarget(1), job.networkTarget()));

        JsonNode trials = await().atMost(Duration.ofMinutes(1))
                .until(() -> get(POOL).get("trialBlocks"), view -> view.hasNonNull("accepted"));
        assertThat(trials.get("verdict").asText()).isEqualTo("ACCEPTED");
        assertThat(trials.at("/accepted/height").asInt()).isOne();
        assertThat(trials.at("/accepted/value").asLong()).isEqualTo(5_000_000_000L);
        assertThat(trials.at("/accepted/weight").asLong()).isEqualTo(4L * rig.pool.node.proposed.get(0).length);
        assertThat(trials.toString()).doesNotContain("fake");

        String miner = "/api/v1/miners/" + RigPool.ALICE;
        await().atMost(Duration.ofMinutes(1))
                .until(() -> get(miner).at("/trialBlock/amount").asLong() == 4_950_000_000L);
        assertThat(get("/api/v1/miners/" + RigPool.BOB).get("trialBlock").isNull())
                .isTrue();
        assertThat(new OpenApiDocument().errors("GET " + POOL, rig.get(POOL))).isEmpty();
        assertThat(new OpenApiDocument().errors("GET /api/v1/miners/{account}", rig.get(miner)))
                .isEmpty();
        assertThat(rig.admin("GET", "/metrics", null).body())
                .contains(
                        "otedama_trial_blocks_total{node=\"fake\",verdict=\"accepted\"} 1\n",
                        "otedama_trial_blocks_total{node=\"fake\",verdict=\"rejected\"} 0\n");
    }

    @Test
    void minersAreWarnedWhileTrialsAreRejected() {
        rig = GatewayRig.over(RigPool.withoutScheme(builder -> builder.trialBlocks(Duration.ofSeconds(1))));
        rig.pool.node.judge = block -> Optional.of(new SubmitResult(SubmitResult.Outcome.REJECTED, "bad-cb-amount"));
        FakeMiner alice = rig.pool.connect(RigPool.ALICE_RIG);
        AtomicLong extranonce = new AtomicLong();

        await().pollInSameThread().atMost(Duration.ofMinutes(1)).until(() -> {
            MiningJob job = rig.pool.frontEnd.ingress().currentJob();
            alice.session.assign(job);
            alice.submit(
                    alice.solve(job, extranonce.incrementAndGet(), Difficulty.MIN.toTarget(1), job.networkTarget()));
            return get(POOL).get("notices").toString().contains("trial blocks fail");
        });

        assertThat(get(POOL).at("/trialBlocks/verdict").asText()).isEqualTo("REJECTED");
    }

    @Test
    void poolWithoutTrialsShowsNone() {
        rig = GatewayRig.over(RigPool.withoutScheme(builder -> builder.trialBlocks(Duration.ZERO)));

        assertThat(get(POOL).get("trialBlocks").isNull()).isTrue();
        assertThat(rig.admin("GET", "/metrics", null).body()).doesNotContain("otedama_trial_blocks");
    }
}
