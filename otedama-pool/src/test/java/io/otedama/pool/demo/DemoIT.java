package io.otedama.pool.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.pool.PoolMain;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.pool.testkit.CommandThread;
import io.otedama.pool.testkit.PoolProcess;
import io.otedama.pool.testkit.QuickDemo;
import io.otedama.pool.testkit.TestMiner;
import io.otedama.pow.Sha256dProofOfWork;
import io.otedama.testkit.FakeAddresses;
import io.otedama.testkit.Tags;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag(Tags.SLOW)
class DemoIT {
    private static final Pattern SUMMARY_LINE =
            Pattern.compile("demo: blocks=(\\d+) accepted=(\\d+) rejected=(\\d+) paid=(\\d+)");
    private static final long SUBSIDY = 5_000_000_000L;

    @TempDir
    Path data;

    @ParameterizedTest
    @ValueSource(strings = {"sha256d", "scrypt"})
    void minesAndPaysExactlyTheRequestedNumberOfBlocks(String algorithm) throws Exception {
        try (CommandThread demo = QuickDemo.start(data, "--blocks", "3", "--algorithm", algorithm)) {
            assertThat(demo.awaitExit()).as(demo.err()).isZero();

            List<String> out = demo.out();
            assertThat(out).hasSize(4);
            assertThat(out.get(0)).matches("stratum: listening on 127\\.0\\.0\\.1:[1-9]\\d*");
            assertThat(out.get(1))
                    .matches(out.get(0).replace("stratum:", "sv2:") + " authority=9[1-9A-HJ-NP-Za-km-z]{50,}");
            assertThat(out.get(2)).matches("http: listening on 127\\.0\\.0\\.1:[1-9]\\d*");
            Matcher last = SUMMARY_LINE.matcher(out.get(3));
            assertThat(last.matches()).as(out.get(3)).isTrue();
            assertThat(last.group(1)).isEqualTo("3");
            assertThat(Long.parseLong(last.group(2))).isGreaterThanOrEqualTo(3);
            assertThat(Long.parseLong(last.group(4))).isBetween(3 * SUBSIDY, 3 * SUBSIDY + SUBSIDY / 100);
            assertThat(demo.err())
                    .contains("starting a chain")
                    .contains("miner-1", "miner-2") // The second miner uses Stratum V2.
                    .contains("3 blocks in the chain")
                    .doesNotContain("\u001b", "Exception");
        }
        try (var saved = Files.list(data.resolve("blocks"))) {
            assertThat(saved.filter(Files::isRegularFile).count()).isGreaterThanOrEqualTo(3);
        }
    }

    @Test
    @Tag(Tags.PROCESS)
    void servesMinersUntilSigtermWithoutBlockLimit() throws Exception {
        try (PoolProcess demo = PoolProcess.start(
                PoolMain.class,
                Map.of("JDK_JAVA_OPTIONS", "\"-Djava.io.tmpdir=" + data + '"'),
                "demo",
                "--listen",
                "127.0.0.1:0",
                "--miners",
                "0",
                "--difficulty",
                "0.000001")) {
            int port = demo.awaitPort();
            try (TestMiner miner = new TestMiner(port, new Sha256dProofOfWork())) {
                miner.start();
                Awaitility.await().atMost(Duration.ofMinutes(5)).until(() -> miner.accepted() >= 2);
            }
            demo.terminate();

            assertThat(demo.awaitExit()).as(demo.err()).isZero();
            assertThat(demo.out()).hasSize(4);
            assertThat(demo.out().get(3)).matches(SUMMARY_LINE);
        }
        assertThat(data).as("what it unpacked").isEmptyDirectory();
    }

    @Test
    void aNamedAccountCanMine() throws Exception {
        try (CommandThread demo = QuickDemo.start(data, "--payout", "pplns", "--blocks", "1")) {
            assertThat(demo.awaitExit()).as(demo.err()).isZero();
        }
        CommandRun created =
                CommandRun.of("account", "create", "alice", "--pay-to", FakeAddresses.of(1), "--data", data.toString());
        assertThat(created.exitCode()).as(created.err()).isZero();

        try (CommandThread demo = QuickDemo.start(data, "--payout", "pplns", "--miners", "0");
                TestMiner miner = new TestMiner(demo.awaitPort(), new Sha256dProofOfWork(), "alice.rig1", "x")) {
            miner.start();
            Awaitility.await().untilAsserted(() -> assertThat(miner.accepted()).isPositive());
        }
    }

    @Test
    void aPortInUseIsARuntimeFailure() throws Exception {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                CommandThread demo =
                        CommandThread.start("demo", "--blocks", "1", "--listen", "127.0.0.1:" + taken.getLocalPort())) {
            assertThat(demo.awaitExit()).isEqualTo(ExitCode.FAILURE);
            assertThat(demo.out()).isEmpty();
            assertThat(demo.err())
                    .contains("cannot listen on", "" + taken.getLocalPort())
                    .doesNotContain("\tat ");
        }
    }
}
