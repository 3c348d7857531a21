package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.error.NodeException;
import io.otedama.node.rpc.JsonRpcClient;
import io.otedama.node.rpc.NodeEndpoint;
import io.otedama.node.rpc.RpcLimits;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.pool.testkit.CommandThread;
import io.otedama.pool.testkit.PoolProcess;
import io.otedama.pool.testkit.StepMiner;
import io.otedama.pow.ProofOfWorks;
import io.otedama.testkit.FreePort;
import io.otedama.testkit.Tags;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** On a signet whose challenge is {@code OP_TRUE}, the pool that {@code init} sets up mines a block without a chain file. */
@Timeout(600)
@Tag(Tags.DAEMON)
class SignetIT {
    private static final String ADDRESS = "tb1qw508d6qejxtdg4y5r3zarvary0c5xw7kxpjzsx";
    private static final String CONF = """
            signet=1
            signetchallenge=51
            listen=0
            natpmp=0
            upnp=0
            dnsseed=0
            fixedseeds=0
            discover=0
            listenonion=0
            printtoconsole=0
            [signet]
            connect=0
            rpcport=%d
            """;

    @TempDir
    Path home;

    @Test
    void theBuiltInDefinitionMinesABlock() throws Exception {
        Path executable =
                RealNode.find("bitcoin", System.getenv(), home).orElseGet(() -> RealNode.skipWithout("bitcoin"));
        Path node = Files.createDirectory(home.resolve("node"));
        Path cookie = node.resolve("rpc.cookie"); // The name of the network's folder depends on the daemon's version.
        int rpcPort = FreePort.find();
        Files.writeString(node.resolve("bitcoin.conf"), "rpccookiefile=" + cookie + "\n" + CONF.formatted(rpcPort));
        try (PoolProcess daemon = PoolProcess.startProgram(
                        List.of(executable.toString(), "-datadir=" + node), Map.of("HOME", home.toString()));
                JsonRpcClient rpc = new JsonRpcClient(
                        NodeEndpoint.cookie("http://127.0.0.1:" + rpcPort, cookie), RpcLimits.DEFAULT)) {
            await().atMost(Duration.ofMinutes(2))
                    .ignoreExceptionsInstanceOf(NodeException.class)
                    .until(() -> rpc.ask("getblockcount").isInt());
            int port = FreePort.find();
            String file = init(node, port);

            try (CommandThread pool = CommandThread.start("run", "--config", file)) {
                assertThat(pool.awaitPort()).isEqualTo(port);
                try (StepMiner miner = new StepMiner(port, ProofOfWorks.byName("sha256d"), ADDRESS, "step/1.0")) {
                    miner.mine(1); // About five million hashes.
                    miner.awaitWorkOnLastBlock();

                    assertThat(rpc.ask("getblock", miner.found().get(0).toString(), 2)
                                    .at("/tx/0/vout")
                                    .findValuesAsText("address"))
                            .containsExactly(ADDRESS);
                    assertThat(rpc.ask("getblockcount").asInt()).isOne();
                }
            }
            rpc.callOnce("stop");
            assertThat(daemon.awaitExit()).as(daemon.err()).isZero();
        }
    }

    private String init(Path node, int port) {
        String file = home.resolve("pool.yaml").toString();
        CommandRun init = CommandRun.of(
                "init",
                "--yes",
                "--mode",
                "solo",
                "--http",
                "off",
                "--config",
                file,
                "--node-dir",
                node.toString(),
                "--listen",
                "127.0.0.1:" + port);
        assertThat(init.exitCode()).as(init.err()).isZero();
        CommandRun check = CommandRun.of("check", "--config", file);
        assertThat(check.out())
                .as(check.err())
                .contains("check: ok")
                .anyMatch(line -> line.contains("chain=bitcoin-signet"));
        return file;
    }
}
