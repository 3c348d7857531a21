package com.example.shop;

import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import java.util.UUID;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.test.context.DynamicPropertyRegistrar;

/** Gives each test context its own node, data directory and ports, because Spring keeps all contexts running. */
@TestConfiguration(proxyBeanMethods = false)
class RegtestPool {
    @Bean
    RegtestServer node() {
        return RegtestServer.start(RegtestChain.builder().bits(0x2000ffff).build());
    }

    @Bean
    DynamicPropertyRegistrar poolProperties(RegtestServer node) {
        String data = "target/pools/" + UUID.randomUUID();
        return properties -> {
            properties.add("otedama.nodes", node::url);
            properties.add("otedama.address", () -> "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080");
            properties.add("otedama.data", () -> data);
            properties.add("otedama.listen", () -> "127.0.0.1:0");
            properties.add("otedama.sv2", () -> "127.0.0.1:0");
            properties.add("otedama.http", () -> "127.0.0.1:0");
        };
    }
}
