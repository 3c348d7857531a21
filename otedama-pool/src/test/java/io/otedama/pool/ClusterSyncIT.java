package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.pool.console.ExitCode;
import io.otedama.testkit.FreePort;
import io.otedama.testkit.Tags;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A cluster leader whose node is in initial block download. */
@Timeout(300)
@Tag(Tags.PROCESS)
class ClusterSyncIT {
    @Test
    void theLeaderWaitsUntilAFollowerIsReadyToTakeOver(@TempDir Path directory) throws Exception {
        String settings = """
                address: bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080
                startTimeout: 1
                nodes: %%s
                replica: {name: %%s, members: [a@127.0.0.1:%d, b@127.0.0.1:%d]}
                """.formatted(FreePort.find(), FreePort.find());
        try (RegtestServer syncing = RegtestServer.start(RegtestChain.builder().build());
                RegtestServer synced = RegtestServer.start(syncing.chain());
                BackupHost leader = new BackupHost(directory.resolve("a"), settings.formatted(syncing.url(), "a"));
                BackupHost follower = new BackupHost(directory.resolve("b"), settings.formatted(synced.url(), "b"))) {
            InitialDownload.begin(syncing);
            String key = leader.run("replica", "found");

            leader.launchThread().awaitErr("Waiting for the node to synchronise"); // This is later than the timeout.

            follower.run("replica", "join", key);
            follower.launchThread();
            assertThat(leader.pool().awaitExit()).isEqualTo(ExitCode.FAILURE);
            assertThat(leader.pool().err()).contains("no block template within 1 s");
        }
    }
}
