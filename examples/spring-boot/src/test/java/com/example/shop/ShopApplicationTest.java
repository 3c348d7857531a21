package com.example.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.pool.embed.ConfiguredPool;
import io.otedama.test.TestMiner;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;

class ShopApplicationTest {
    private static final String MINER = "mipcBbFg9gMiCh81Kj8tqqdgoZub1ZJRfn.rig1";

    @Test
    void minesABlockAndShowsHealthAndMetrics(@TempDir Path data) {
        RegtestChain chain = RegtestChain.builder().bits(0x2000ffff).build();
        try (RegtestServer daemon = RegtestServer.start(chain);
                ConfigurableApplicationContext shop = SpringApplication.run(
                        ShopApplication.class,
                        "--spring.profiles.active=regtest",
                        "--server.address=127.0.0.1",
                        "--server.port=0",
                        "--node.url=" + daemon.url(),
                        "--otedama.data=" + data)) {
            ConfiguredPool pool = shop.getBean(ConfiguredPool.class);
            try (TestMiner miner = new TestMiner(chain, pool.stratumAddress(), MINER, "x")) {
                miner.mineBlock();
            }
            String site = "http://127.0.0.1:" + shop.getEnvironment().getProperty("local.server.port");
            await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
                assertThat(get(site + "/blocks")).contains("\"found\":1", MINER);
                assertThat(get(site + "/actuator/health/otedama"))
                        .contains("\"status\":\"UP\"", "\"state\":\"RUNNING\"");
                assertThat(get(site + "/actuator/metrics/otedama.block.in.chain"))
                        .contains("\"value\":1.0");
                assertThat(get(site + "/actuator/prometheus")).contains("otedama_block_in_chain 1");
                assertThat(get(pool.httpUrl().orElseThrow() + "metrics")).contains("otedama_block_in_chain 1");
                assertThat(get(pool.httpUrl().orElseThrow() + "api/v1/blocks"))
                        .contains(chain.tip().hash().toString());
            });
        }
    }

    private static String get(String url) throws IOException {
        try (InputStream in = URI.create(url).toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
