package com.example.shop;

import static org.awaitility.Awaitility.await;

import io.otedama.chain.Hash256;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.pool.embed.Otedama;
import io.otedama.test.TestMiner;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Import;

@SpringBootTest
@Import(RegtestPool.class)
class BlocksPageTest {
    private static final String MINER = "mipcBbFg9gMiCh81Kj8tqqdgoZub1ZJRfn.rig1";

    @Test
    void remembersTheLatestBlock(@Autowired Otedama pool, @Autowired RegtestServer node, @Autowired BlocksPage page) {
        try (TestMiner miner = new TestMiner(node.chain(), pool.stratumAddress(), MINER, "x")) {
            Hash256 block = miner.mineBlock();
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> page.latest() != null && page.latest().hash().equals(block));
        }
    }
}
