package io.otedama.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.metrics.HashrateSnapshot;
import io.otedama.payout.PayoutTerms;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The API states how many days of the pool's current hashrate a share window holds. */
class WindowLengthTest {
    private static final int DAY_SECONDS = 86_400;
    private static final double RATE = 1e9;
    private static final Duration SOON = Duration.ofMinutes(1);

    private GatewayRig rig;

    @AfterEach
    void close() {
        rig.close();
        rig.pool.pool.close();
    }

    private JsonNode minedPool(String payout) {
        rig = GatewayRig.over(RigPool.withWallet(builder -> builder.payout(PayoutTerms.parse(payout))));
        rig.source.hashrate = new HashrateSnapshot(RATE, RATE, RATE, RATE);
        rig.pool.mineMature(RigPool.ALICE_RIG);
        return await().atMost(SOON)
                .until(
                        () -> GatewayRig.json(rig.get("/api/v1/pool")),
                        pool -> pool.path("blockSeconds").isNumber());
    }

    @ParameterizedTest
    @CsvSource({"pplns, 2", "pplns:window=0.5, 0.5", "tides:direct=no, 8"})
    void aWindowLastsAsLongAsItsBlocks(String payout, double blocks) {
        JsonNode pool = minedPool(payout);

        assertThat(pool.at("/coins/0/windowDays").asDouble())
                .isCloseTo(blocks * pool.get("blockSeconds").asDouble() / DAY_SECONDS, withinPercentage(1));
        await().atMost(SOON)
                .until(() -> GatewayRig.json(rig.get("/api/v1/miners/" + RigPool.ALICE))
                                .at("/nextBlock/windowDays")
                                .asDouble()
                        > 0);
        assertThat(new OpenApiDocument().errors("GET /api/v1/pool", rig.get("/api/v1/pool")))
                .isEmpty();
    }

    @Test
    void aSchemeWithoutAWindowHasNoLength() {
        assertThat(minedPool("prop").at("/coins/0/windowDays").isNull()).isTrue();
    }
}
