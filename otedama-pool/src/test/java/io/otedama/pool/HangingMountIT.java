package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.pool.embed.Otedama;
import io.otedama.pool.testkit.PoolProcess;
import io.otedama.testkit.Tags;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.Permission;
import java.util.Map;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledForJreRange;
import org.junit.jupiter.api.condition.JRE;
import org.junit.jupiter.api.io.TempDir;

/** A pool whose backup is on a mount that never responds, like a hard NFS mount whose server is off. */
@Tag(Tags.PROCESS)
@EnabledForJreRange(max = JRE.JAVA_23, disabledReason = "needs a security manager")
class HangingMountIT {
    /** The name of a variable makes the settings test whether the path exists. */
    private static final String MOUNT = "$HANGING_MOUNT";

    private static final String HANGS = "a file operation hangs in ";

    /** A security manager sees every file operation, and unlike a real mount it needs no privileges. */
    @SuppressWarnings("removal")
    public static final class PoolWithHangingMount extends SecurityManager {
        public static void main(String[] args) {
            System.setSecurityManager(new PoolWithHangingMount());
            PoolMain.main(args);
        }

        @Override
        public void checkPermission(Permission permission) {
            if (permission.getName().contains(MOUNT)) {
                System.err.println(HANGS.concat(Thread.currentThread().getName()));
                new Semaphore(0).acquireUninterruptibly();
            }
        }
    }

    @Test
    void poolStartsAndStops(@TempDir Path directory) throws Exception {
        try (RegtestServer node = RegtestServer.start(RegtestChain.builder().build())) {
            Path settings = Files.writeString(
                    directory.resolve("pool.yaml"), """
                    nodes: %s
                    address: bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080
                    payout: pplns
                    listen: 127.0.0.1:0
                    http: 127.0.0.1:0
                    data: %s
                    """.formatted(node.url(), directory.resolve("data")));
            // Only a pool that has its ledger starts without the target.
            Otedama.builder(settings).environment(Map.of()).start().close();
            Files.writeString(settings, "backup:\n  to: " + directory.resolve(MOUNT), StandardOpenOption.APPEND);
            try (PoolProcess pool = PoolProcess.start(
                    PoolWithHangingMount.class,
                    Map.of("_JAVA_OPTIONS", "-Djava.security.manager=allow", MOUNT.substring(1), "set"),
                    "run",
                    "--config",
                    settings.toString())) {
                pool.awaitErr(HANGS);
                assertThat(pool.err()).doesNotContain(HANGS + "main");
                pool.awaitErr(HANGS + "otedama-backup-request");
                assertThat(pool.awaitPort()).isPositive();
                pool.awaitLine(line -> line.startsWith("http: listening"));

                pool.terminate();
                assertThat(pool.awaitExit()).as(pool.err()).isZero();
            }
        }
    }
}
