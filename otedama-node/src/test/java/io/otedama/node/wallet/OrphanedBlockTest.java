package io.otedama.node.wallet;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Hash256;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OrphanedBlockTest {
    @Test
    void unknownBlockIsOrphanedOnceDaemonHasAnotherAtItsHeight(@TempDir Path directory) {
        try (RegtestDaemon daemon = new RegtestDaemon(directory, "")) {
            Hash256 unknown = Hash256.ofDisplay("ab".repeat(32));
            int height = daemon.chain().height() + 1;
            assertThat(daemon.wallet().isOrphaned(unknown, height)).isFalse();

            daemon.mine(1);

            assertThat(daemon.wallet().isOrphaned(unknown, height)).isTrue();
            assertThat(daemon.wallet().isOrphaned(daemon.chain().tip().hash(), height))
                    .isFalse();
        }
    }
}
