package io.otedama.pool.regions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.monero.randomx.RandomX;
import io.otedama.monero.testkit.MoneroPrograms;
import io.otedama.monero.testkit.MoneroSamples;
import io.otedama.monero.testkit.MoneroWalletRpc;
import io.otedama.monero.testkit.Monerod;
import io.otedama.monero.testkit.RandomXMiner;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two regions mine Monero. They share one {@code monerod}, because it runs offline. */
@Tag(Tags.LONG)
@Tag(Tags.DAEMON)
@Tag(Tags.KAFKA)
class MoneroRegionIT {
    private static final int DIFFICULTY = 4;

    @Test
    void blockPaysTheSharesOfBothRegions(@TempDir Path directory) throws Exception {
        try (RandomX randomX = MoneroPrograms.randomX();
                Monerod daemon = new Monerod(directory.resolve("daemon"), DIFFICULTY, Map.of());
                MoneroWalletRpc wallet = new MoneroWalletRpc(directory.resolve("wallet"), daemon);
                MoneroWalletRpc miners = new MoneroWalletRpc(directory.resolve("miners"), daemon)) {
            daemon.generate(30, wallet.address()); // These are decoys, and pay the transaction fee.
            String alice = miners.newSubaddress();
            String bob = miners.newSubaddress();
            String mining = "family: monero\nnodes: " + daemon.url() + "\ndifficulty: 1\n";
            String paying = """
                    wallet: %s
                    address: %s
                    payout: pplns:window=1,fee=0
                    payments: {interval: 0, maxFee: 1000000000000}
                    """.formatted(wallet.url(), wallet.address());
            Deployment sites = new Deployment(directory);
            try {
                sites.configure(mining + paying, mining, mining);
                sites.start();
                mine(sites.eu, randomX, alice, false, false);
                mine(sites.us, randomX, alice, false);
                sites.awaitBooked();
                mine(sites.us, randomX, bob, true);
                await().until(() -> daemon.height() == 31);
                long reward = daemon.call("get_last_block_header", Map.of())
                        .requiredAt("/block_header/reward")
                        .asLong();
                daemon.generate(60, MoneroSamples.ALICE);

                await().pollInterval(Duration.ofSeconds(3)).untilAsserted(() -> {
                    daemon.generate(1, MoneroSamples.ALICE);
                    assertThat(miners.received(alice) + miners.received(bob)).isEqualTo(reward);
                });
                assertThat(miners.received(bob)).isBetween(reward / 4, (reward + 3) / 4);
                sites.main.run("ledger", "verify");
            } finally {
                sites.close();
            }
        }
    }

    private static void mine(Site site, RandomX randomX, String address, boolean... areBlocks) throws IOException {
        try (RandomXMiner miner = new RandomXMiner(site.port(), randomX)) {
            assertThat(miner.login(address)).isEqualTo("OK");
            for (boolean isBlock : areBlocks) {
                assertThat(miner.submit(miner.find(share -> share.solves(DIFFICULTY) == isBlock)))
                        .isEqualTo("OK");
            }
        }
    }
}
