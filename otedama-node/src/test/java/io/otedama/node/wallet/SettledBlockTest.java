package io.otedama.node.wallet;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.node.regtest.RegtestBlock;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SettledBlockTest {
    @Test
    void settledBlockIsSixBelowTipIfDaemonReportsIt(@TempDir Path directory) {
        try (RegtestDaemon daemon = new RegtestDaemon(directory, "")) {
            assertThat(daemon.wallet().settledBlock()).as("of a young chain").isEmpty();
            daemon.mine(2);
            assertThat(daemon.wallet().settledBlock())
                    .isEqualTo(daemon.chain().blockAt(2).map(RegtestBlock::hash));

            daemon.server().forbid(Set.of("getbestblockhash"));
            assertThat(daemon.wallet().settledBlock()).as("rpcwhitelist").isEmpty();
        }
    }
}
