package io.otedama.pool.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.pool.embed.Otedama;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.pool.testkit.PoolProcess;
import io.otedama.testkit.Tags;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A pool that relied on the default data directory is started again without {@code payout}. */
class IgnoredLedgerTest {
    private static final String ADDRESS = "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080";
    private static final String MAINNET_ADDRESS = "bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4";
    private static final String HTTP_LINE = "http: listening on ";

    private final RegtestServer node =
            RegtestServer.start(RegtestChain.builder().build());

    @TempDir
    Path directory;

    @AfterEach
    void stopTheNode() {
        node.close();
    }

    @Test
    @Tag(Tags.PROCESS)
    void unpaidWorkDegradesHealthAndMinersAreNotified() throws Exception {
        try (Otedama shared = startSharedPool()) {
            mine(shared);
        }

        try (PoolProcess pool = PoolProcess.startIn(
                directory,
                "run",
                "--node",
                node.url(),
                "--address",
                ADDRESS,
                "--listen=127.0.0.1:0",
                "--http=127.0.0.1:0")) {
            String http = pool.awaitLine(line -> line.startsWith(HTTP_LINE)).substring(HTTP_LINE.length());

            assertThat(get("http://" + http + "/health/live")).contains("DEGRADED", "has stopped paying miners");
            pool.awaitErr("ignores the ledger in " + directory.toRealPath().resolve(DataDirectory.DEFAULT_PATH));
        }
    }

    @Test
    @Tag(Tags.SLOW)
    void settledLedgerOrLedgerOfAnotherPoolIsNotAnIssue() throws Exception {
        startSharedPool().close();
        assertThat(IgnoredLedger.hasAbandonedClaims(data(), ADDRESS))
                .as("no work")
                .isFalse();

        try (Otedama shared = startSharedPool()) {
            mine(shared);
            assertThat(IgnoredLedger.hasAbandonedClaims(data(), ADDRESS))
                    .as("in use")
                    .isFalse();
        }

        assertThat(IgnoredLedger.hasAbandonedClaims(data(), ADDRESS)).isTrue();
        assertThat(IgnoredLedger.hasAbandonedClaims(data(), MAINNET_ADDRESS)).isFalse();
    }

    private Path data() {
        return directory.resolve(DataDirectory.DEFAULT_PATH);
    }

    private Otedama startSharedPool() {
        return Otedama.builder()
                .node(node.url())
                .address(ADDRESS)
                .payout("pplns")
                .data(data())
                .listen("127.0.0.1:0")
                .noDashboard()
                .start();
    }

    private static void mine(Otedama pool) {
        String stratum = "127.0.0.1:" + pool.stratumAddress().getPort();
        CommandRun miner = CommandRun.of("mine", "--pool", stratum, "--user", ADDRESS, "--shares", "1");
        assertThat(miner.exitCode()).as(miner.err()).isZero();
    }

    private static String get(String url) throws Exception {
        try (InputStream body = URI.create(url).toURL().openStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
