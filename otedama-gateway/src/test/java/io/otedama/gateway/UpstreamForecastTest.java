package io.otedama.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.CoinOutlook;
import io.otedama.gateway.view.PoolSource;
import io.otedama.upstream.WorkSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What the API forecasts when some or all of the work goes to upstream pools. */
class UpstreamForecastTest {
    private GatewayRig rig;

    @AfterEach
    void close() {
        rig.close();
        rig.pool.pool.close();
    }

    private JsonNode alice() {
        return await().until(
                        () -> GatewayRig.json(rig.get("/api/v1/miners/" + RigPool.ALICE)),
                        miner -> miner.at("/hashrate/fiveMinutes").asDouble() > 0);
    }

    @Test
    void upstreamWorkForecastsNoBlocksAndShowsUnsettledEarnings() {
        rig = UpstreamRig.sharing(
                UpstreamRig.paying("a"),
                UpstreamRig.paying("b"),
                WorkSource.own().withPriority(2));

        JsonNode miner = alice();
        JsonNode pool = GatewayRig.json(rig.get("/api/v1/pool"));
        for (JsonNode view : new JsonNode[] {pool, miner}) {
            assertThat(view.get("blockSeconds").isNull()).isTrue();
            assertThat(view.get("dayEarnings").isNull()).isTrue();
            assertThat(view.get("upstreamPercent").asDouble()).isEqualTo(100);
            assertThat(view.at("/nextPayout/by").asText()).isEqualTo("WALLET");
        }
        rig.source.sources = PoolSource.of(rig.pool.pool).sources();
        JsonNode sources = GatewayRig.json(rig.get("/api/v1/upstreams"));
        assertThat(miner.get("unsettled").asLong())
                .isPositive()
                .isEqualTo(sources.at("/items/0/earnings/unsettled").asLong());
        assertThat(sources.at("/items/1/earnings/sources")).hasToString("[\"a\",\"b\"]");
    }

    @Test
    void splitHashrateForecastsOnlyThePoolsOwnPart() {
        rig = UpstreamRig.sharing(UpstreamRig.paying("a").withWeight(3), WorkSource.own());

        // The upstream has all the work until the pool's own source has its first template.
        await().untilAsserted(() ->
                assertThat(alice().get("upstreamPercent").asDouble()).isEqualTo(75));
        CoinOutlook coin = new CoinOutlook("BTC", "tides", true, 101, 86_400, 5_000, false, null, false, 0, 0.75);
        assertThat(coin.blockSeconds(4)).isEqualTo(86_400);
        assertThat(coin.dayEarnings(4)).isEqualTo(5_000);
    }

    @Test
    void aPoolWithoutASchemeForecastsBlocksButNoEarnings() {
        rig = UpstreamRig.withoutScheme(
                WorkSource.own(), UpstreamRig.upstream("backup").withPriority(2));

        JsonNode miner = alice();
        assertThat(miner.get("blockSeconds").asDouble()).isPositive();
        assertThat(miner.get("dayEarnings").isNull()).isTrue();
        assertThat(miner.get("unsettled").isNull()).isTrue();
    }
}
