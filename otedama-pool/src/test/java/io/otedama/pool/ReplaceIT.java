package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.pool.testkit.CommandThread;
import io.otedama.pool.testkit.PoolProcess;
import io.otedama.pool.testkit.TestMiner;
import io.otedama.pow.Sha256dProofOfWork;
import io.otedama.testkit.ClosedPort;
import io.otedama.testkit.FreePort;
import io.otedama.testkit.Tags;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code --replace}: a new pool process takes over from another on the same data directory. */
@Tag(Tags.PROCESS)
class ReplaceIT {
    private static final String ADDRESS = "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080";
    private static final int BITS = 0x1f00ffff;

    @TempDir
    Path data;

    @Test
    void theOldPoolServesUntilTheNewOneIsReady() throws Exception {
        RegtestChain chain = RegtestChain.builder().bits(BITS).build();
        try (RegtestServer node = RegtestServer.start(chain);
                PoolProcess old =
                        PoolProcess.start(PoolMain.class, run(node.url(), "--address", ADDRESS, "--http", "off"))) {
            int oldPort = old.awaitPort();

            try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                String busy = "127.0.0.1:" + taken.getLocalPort();
                assertReplacementRejected(
                        oldPort, "--http: " + busy, run(node.url(), "--address", ADDRESS, "--http", busy));
            }
            String dead = "http://u:p@" + ClosedPort.address();
            assertReplacementRejected(oldPort, "--node: ", run(dead, "--address", ADDRESS));
            assertReplacementRejected(
                    oldPort,
                    "--address: ",
                    run(node.url(), "--address", "ltc1qw508d6qejxtdg4y5r3zarvary0c5xw7kgmn4n9"));
            assertReplacementRejected(
                    oldPort,
                    "--wallet: ",
                    run(node.url(), "--address", ADDRESS, "--payout", "pplns", "--wallet", dead));
            Path member = Files.writeString(
                    data.resolve("member.yaml"),
                    "replica: {name: a, members: [a@127.0.0.1:%d, b@127.0.0.1:%d]}"
                            .formatted(FreePort.find(), FreePort.find()));
            assertReplacementRejected(
                    oldPort,
                    "has no cluster key",
                    run(node.url(), "--address", ADDRESS, "--config", member.toString()));

            String[] withDeadSpare = {
                "--address", ADDRESS, "--node", dead, "--http", "127.0.0.1:" + oldPort, "--replace"
            };
            try (CommandThread next = CommandThread.start(run(node.url(), withDeadSpare))) {
                int port = next.awaitPort();
                assertThat(old.awaitExit()).as(old.err()).isZero();
                try (TestMiner miner = new TestMiner(port, new Sha256dProofOfWork())) {
                    miner.start();
                    assertThat(chain.awaitHeight(1, Duration.ofMinutes(5))).isTrue();
                }
            }
        }
    }

    private static void assertReplacementRejected(int oldPort, String problem, String[] command) {
        CommandRun wrong = CommandRun.of(
                Stream.concat(Stream.of(command), Stream.of("--replace")).toArray(String[]::new));
        assertThat(wrong.exitCode()).as(wrong.err()).isEqualTo(ExitCode.CONFIGURATION);
        assertThat(wrong.err()).contains(problem);
        assertThatCode(() -> new Socket("127.0.0.1", oldPort).close())
                .as("a pool that would not start ends no other")
                .doesNotThrowAnyException();
    }

    private String[] run(String node, String... options) {
        return Stream.concat(
                        Stream.of("run", "--node", node, "--listen", "127.0.0.1:0", "--data", data.toString()),
                        Stream.of(options))
                .toArray(String[]::new);
    }

    @Test
    void replaceRequiresADataDirectory() {
        CommandRun run =
                CommandRun.of("run", "--node", "http://u:p@" + ClosedPort.address(), "--address", ADDRESS, "--replace");

        assertThat(run.exitCode()).isEqualTo(ExitCode.CONFIGURATION);
        assertThat(run.err()).contains("--replace: needs the data directory");
    }
}
