package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.Pool;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.payout.PayoutTerms;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.pool.testkit.CommandThread;
import io.otedama.pool.testkit.RegtestPool;
import io.otedama.stratum.StratumConfig;
import io.otedama.stratum.StratumServer;
import io.otedama.stratum.Sv2Config;
import io.otedama.stratum.v2.noise.AuthorityKeyPair;
import io.otedama.testkit.FreePort;
import io.otedama.testkit.Tags;
import io.otedama.testkit.TestCertificate;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the {@code mine} command against a real pool. */
@Timeout(300)
@Tag(Tags.SLOW)
class MineCommandIT {
    private static final String ADDRESS = "bcrt1qdavt4j2sd7dlhqsavtnfxvzppw6k7qy97tmnu9";
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final AuthorityKeyPair authority = AuthorityKeyPair.generate(new SecureRandom());

    private StratumServer open(int port) {
        return new StratumServer(StratumConfig.builder()
                .listen(new InetSocketAddress("127.0.0.1", port))
                .sv2(Sv2Config.of(authority))
                .build());
    }

    private static Pool start(RegtestServer node, StratumServer stratum) {
        Pool pool = RegtestPool.builder(node.url(), ADDRESS, stratum)
                .payout(PayoutTerms.of("pplns"))
                .build();
        pool.start();
        return pool;
    }

    @Test
    void minesOverBothProtocolsAndReportsRejectedLogin() {
        StratumServer stratum = open(0);
        try (RegtestServer node = RegtestServer.start(RegtestChain.builder().build());
                Pool pool = start(node, stratum)) {
            String port = "127.0.0.1:" + stratum.localAddress().getPort();
            for (String url : new String[] {port, "stratum+tcp://" + port, port + "/" + authority.publicKey()}) {
                CommandRun run = CommandRun.of(
                        "mine", "--pool", url, "--user", ADDRESS + ".rig", "--threads", "2", "--shares", "2");
                assertThat(run.exitCode()).as(run.err()).isZero();
                assertThat(run.out()).singleElement().asString().matches("mine: accepted=2 refused=\\d+ hashes=\\d+");

                CommandRun rejected = CommandRun.of("mine", "--pool", url, "--address", "bob");
                assertThat(rejected.exitCode()).isEqualTo(ExitCode.FAILURE);
                assertThat(rejected.err()).contains("rejected this miner: ");
            }
            assertThat(pool.snapshot().workers())
                    .singleElement()
                    .satisfies(rig -> assertThat(rig.acceptedShares()).isEqualTo(6));
        }
    }

    @Test
    void reconnectsAfterAPoolRestartAndStopsOnRequest() {
        try (RegtestServer node = RegtestServer.start(RegtestChain.builder().build())) {
            int port = FreePort.find();
            CommandThread miner = CommandThread.start("mine", "--pool", "127.0.0.1:" + port, "--user", ADDRESS);
            for (int attempt = 1; attempt <= 2; attempt++) {
                try (Pool pool = start(node, open(port))) {
                    await().atMost(TIMEOUT)
                            .until(() -> pool.snapshot().workers().stream().anyMatch(rig -> rig.acceptedShares() > 0));
                }
            }
            assertThat(miner.stopAndGetOutput()).singleElement().asString().startsWith("mine: accepted=");
        }
    }

    @Test
    void untrustedCertificateFailsWithARemedy(@TempDir Path directory) throws Exception {
        StratumServer stratum = new StratumServer(StratumConfig.builder()
                .listen(new InetSocketAddress("127.0.0.1", 0))
                .tls(TestCertificate.of("EC", "pool", Duration.ofDays(1)).write(directory))
                .build());
        try (RegtestServer node = RegtestServer.start(RegtestChain.builder().build());
                Pool pool = start(node, stratum)) {
            String url = "stratum+ssl://127.0.0.1:" + stratum.localAddress().getPort();
            CommandRun run = CommandRun.of("mine", "--pool", url, "--user", ADDRESS);
            assertThat(run.exitCode()).isEqualTo(ExitCode.FAILURE);
            assertThat(run.err())
                    .contains("is not trusted", "-Djavax.net.ssl.trustStore=")
                    .doesNotContain("Exception");
            assertThat(pool.snapshot().workers()).isEmpty();
        }
    }

    @Test
    void invalidOptionsAreExplained() {
        CommandRun wrong = CommandRun.of(
                "mine",
                "--pool",
                "http://127.0.0.1",
                "--user",
                "x",
                "--algorithm",
                "sha3",
                "--threads",
                "0",
                "--shares",
                "-1");
        assertThat(wrong.exitCode()).isEqualTo(ExitCode.CONFIGURATION);
        assertThat(wrong.err()).contains("4 problems", "--pool", "HOST:PORT", "--algorithm", "--threads", "--shares");
        assertThat(CommandRun.of(
                                "mine",
                                "--pool",
                                "127.0.0.1:1/" + authority.publicKey(),
                                "--user",
                                "x",
                                "--password",
                                "d=1")
                        .err())
                .contains("is not supported by Stratum V2");
    }
}
