package com.example.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.node.regtest.RegtestServer;
import io.otedama.pool.embed.Otedama;
import io.otedama.test.TestMiner;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.context.annotation.Import;

/** Its context differs from that of {@link BlocksPageTest}, so two pools run side by side. */
@SpringBootTest(
        webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT,
        properties = {
            "server.address=127.0.0.1",
            "management.endpoint.health.show-details=always",
            "management.prometheus.metrics.export.enabled=true"
        })
@Import(RegtestPool.class)
class ShopApplicationTest {
    private static final String MINER = "mipcBbFg9gMiCh81Kj8tqqdgoZub1ZJRfn.rig1";

    @LocalServerPort
    int port;

    @Test
    void servesABlockAsJsonWithHealthAndMetrics(@Autowired Otedama pool, @Autowired RegtestServer node) {
        try (TestMiner miner = new TestMiner(node.chain(), pool.stratumAddress(), MINER, "x")) {
            miner.mineBlock();
        }
        String hash = "\"" + node.chain().tip().hash() + "\"";
        String site = "http://127.0.0.1:" + port;
        URI dashboard = pool.dashboardUrl().orElseThrow();

        await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
            assertThat(get(site + "/blocks")).contains(hash);
            assertThat(get(site + "/blocks/latest")).contains(hash, MINER, "\"type\":\"BlockFound\"");
            assertThat(get(site + "/actuator/health/otedama")).contains("\"status\":\"UP\"", "\"state\":\"RUNNING\"");
            assertThat(get(site + "/actuator/info"))
                    .contains(pool.sv2PublicKey().orElseThrow());
            assertThat(get(site + "/actuator/metrics/otedama.block.in.chain")).contains("\"value\":1.0");
            assertThat(get(site + "/actuator/prometheus")).contains("otedama_block_in_chain 1");
            assertThat(get(dashboard + "metrics")).contains("otedama_block_in_chain 1");
            assertThat(get(dashboard + "api/v1/blocks")).contains(hash);
        });
    }

    private static String get(String url) throws IOException {
        try (InputStream in = URI.create(url).toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
