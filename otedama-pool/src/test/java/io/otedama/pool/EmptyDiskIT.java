package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.internal.Directories;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.testkit.FreePort;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A pool that starts while the target of its continuous backup is down, with and without its ledger. */
@Tag(Tags.SLOW)
class EmptyDiskIT {
    private final RegtestServer node =
            RegtestServer.start(RegtestChain.builder().build());

    @TempDir
    private Path directory;

    private Path target;
    private Path unmounted;
    private String settings;

    @BeforeEach
    void createTarget() throws IOException {
        target = directory.resolve("target");
        unmounted = directory.resolve("unmounted");
        settings = "nodes: %s\naddress: bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080\npayout: pplns\nsize: small\n%s"
                .formatted(node.url(), BackupHost.backupTo(target));
    }

    @AfterEach
    void stopTheNode() {
        node.close();
    }

    /** The service restarts the pool after this exit code, so each start must leave the disk as empty as it was. */
    private static void assertDoesNotStart(BackupHost pool) throws Exception {
        for (int start = 0; start < 2; start++) {
            assertThat(pool.launchThread().awaitExit()).as(pool.pool().err()).isEqualTo(ExitCode.FAILURE);
            assertThat(pool.pool().err()).contains("has no ledger", "mount or create it", "backup: none");
            assertThat(pool.lastSequence()).isZero();
        }
    }

    @Test
    void onlyAPoolWithItsLedgerStartsWithoutTheTarget() throws Exception {
        try (BackupHost pool = new BackupHost(directory.resolve("data"), settings)) {
            pool.startThread();
            pool.awaitBackup();
            pool.stop();
            Files.move(target, unmounted);
            pool.startThread();
            pool.stop();

            Directories.delete(pool.data());
            assertDoesNotStart(pool);
            assertThat(pool.attempt("check").err()).contains("a pool without a ledger does not start");

            Files.move(unmounted, target);
            assertThat(pool.launchThread().awaitExit()).isEqualTo(ExitCode.CONFIGURATION);
            assertThat(pool.pool().err()).contains("is out of date", "`otedama restore");
        }
    }

    @Test
    @Tag(Tags.PROCESS)
    void newClusterStartsOnceItHasSeenAnEmptyTarget() throws Exception {
        String replica = "replica: {name: a, members: [a@127.0.0.1:" + FreePort.find() + "]}\n";
        try (BackupHost pool = new BackupHost(directory.resolve("data"), settings + replica)) {
            assertThat(CommandRun.of("replica", "found", "--data", pool.data().toString())
                            .exitCode())
                    .isZero();
            Files.move(target, unmounted);
            assertDoesNotStart(pool);

            Files.move(unmounted, target);
            pool.launchThread().awaitPort();
            pool.awaitBackup();
            pool.stop();
        }
    }
}
