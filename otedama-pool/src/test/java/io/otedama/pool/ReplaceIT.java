package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.awaitility.Awaitility.await;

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

    @Test
    void anEditOfDataStartsNoSecondPool() throws Exception {
        try (RegtestServer node = RegtestServer.start(RegtestChain.builder().build())) {
            String settings = "{nodes: '%s', address: %s, listen: '127.0.0.1:0', http: 'off', data: '%%s'}"
                    .formatted(node.url(), ADDRESS);
            Path file = Files.writeString(data.resolve("pool.yaml"), settings.formatted(data.resolve("old")));
            try (PoolProcess old = PoolProcess.start(PoolMain.class, "run", "--config", file.toString())) {
                old.awaitPort();
                await().until(() -> new ReloadFiles(data.resolve("old")).hasPool());
                Files.writeString(file, settings.formatted(data.resolve("new")));

                try (CommandThread edited = CommandThread.start("run", "--replace", "--config", file.toString())) {
                    await().until(() -> !edited.out().isEmpty() || edited.err().contains("problem"));
                    assertThat(edited.out()).isEmpty();
                    assertThat(edited.awaitExit()).as(edited.err()).isEqualTo(ExitCode.CONFIGURATION);
                    assertThat(edited.err())
                            .contains("is running in " + data.resolve("old").toRealPath());
                }
                CommandRun option =
                        CommandRun.of("run", "--replace", "--config", file.toString(), "--data=" + data.resolve("new"));
                assertThat(option.exitCode()).as(option.err()).isEqualTo(ExitCode.CONFIGURATION);
                assertThat(data.resolve("new")).doesNotExist();

                Path another = Files.copy(file, data.resolve("another.yaml"));
                try (CommandThread second = CommandThread.start("run", "--replace", "--config", another.toString())) {
                    assertThat(second.awaitPort())
                            .as("a pool with settings of its own")
                            .isPositive();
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
