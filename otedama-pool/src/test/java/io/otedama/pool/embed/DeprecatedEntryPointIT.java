package io.otedama.pool.embed;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.PoolState;
import io.otedama.WorkerSnapshot;
import io.otedama.event.PoolEvent;
import io.otedama.metrics.InMemoryMetrics;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.spi.Admission;
import io.otedama.spi.Owner;
import io.otedama.test.TestMiner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Applications that were written against {@link ConfiguredPool} keep working. */
@SuppressWarnings("deprecation")
class DeprecatedEntryPointIT {
    private static final String ADDRESS = "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080";

    @Test
    void minesWithTheApplicationsListenerAuthenticatorAndMetrics(@TempDir Path directory) throws IOException {
        List<PoolEvent> events = new CopyOnWriteArrayList<>();
        InMemoryMetrics metrics = new InMemoryMetrics();
        Path file = Files.writeString(directory.resolve("pool.yaml"), """
                nodes: ${NODE}
                address: %s
                listen: 127.0.0.1:0
                sv2: 127.0.0.1:0
                http: "off"
                difficulty: 0.00000001
                """.formatted(ADDRESS));
        try (RegtestServer node =
                RegtestServer.start(RegtestChain.builder().bits(0x2000ffff).build())) {
            ConfiguredPool pool = ConfiguredPool.from(file)
                    .environment(Map.of("NODE", node.url()))
                    .listener(events::add)
                    .metrics(metrics)
                    .authenticator((user, password) -> Admission.admitted(Owner.of("one-account")))
                    .build();
            try (pool) {
                pool.start();
                try (TestMiner miner = new TestMiner(node.chain(), pool.stratumAddress(), "anybody", "x")) {
                    miner.mineBlock();
                }

                assertThat(pool.health().ready()).isTrue();
                assertThat(pool.httpUrl()).isEmpty();
                assertThat(pool.sv2PublicKey())
                        .isPresent()
                        .isEqualTo(pool.otedama().sv2PublicKey());
                assertThat(pool.pool().snapshot().workers())
                        .extracting(WorkerSnapshot::account)
                        .containsExactly("one-account");
            }
            assertThat(pool.termination()).isCompletedWithValue(PoolState.STOPPED);
        }
        assertThat(events).hasAtLeastOneElementOfType(PoolEvent.BlockFound.class);
        assertThat(metrics.snapshot().counters()).containsEntry("shares.accepted", 1L);
    }

    @Test
    void buildsFromAMapOrProperties() {
        try (RegtestServer node = RegtestServer.start(RegtestChain.builder().build())) {
            Map<String, String> settings =
                    Map.of("nodes", node.url(), "address", ADDRESS, "listen", "127.0.0.1:0", "http", "off");
            Properties properties = new Properties();
            properties.putAll(settings);

            for (ConfiguredPool.Builder builder :
                    List.of(ConfiguredPool.from(settings), ConfiguredPool.from(properties))) {
                try (ConfiguredPool pool = builder.build()) {
                    assertThat(pool.health().state()).isEqualTo(PoolState.NEW);
                }
            }
        }
    }
}
