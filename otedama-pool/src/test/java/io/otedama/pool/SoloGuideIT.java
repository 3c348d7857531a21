package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.error.NodeException;
import io.otedama.node.rpc.JsonRpcClient;
import io.otedama.node.rpc.NodeEndpoint;
import io.otedama.node.rpc.RpcLimits;
import io.otedama.pool.testkit.PoolProcess;
import io.otedama.testkit.FreePort;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Plays the guide "Solo mining at home" against a real Bitcoin daemon that uses cookie authentication. */
class SoloGuideIT {
    private static final Duration WAIT = Duration.ofMinutes(2);
    private static final String MINER = "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080";
    private static final Pattern COMMAND = Pattern.compile("(?m)^examples/target/otedama/bin/otedama (.*)$");
    private static final Pattern YAML = Pattern.compile("(?ms)^```yaml\\n(.*?)^```$");

    /** The daemon's own configuration, which keeps it on loopback and on a free port. */
    private static final String BITCOIN_CONF = """
            regtest=1
            listen=0
            natpmp=0
            upnp=0
            dnsseed=0
            fixedseeds=0
            discover=0
            listenonion=0
            printtoconsole=0
            [regtest]
            connect=0
            rpcport=%d
            """;

    @TempDir
    Path home;

    @Test
    void initRunAndAMinerFindABlock() throws Exception {
        Path bitcoind =
                RealNode.find("bitcoin", System.getenv(), home).orElseGet(() -> RealNode.skipWithout("bitcoin"));
        String guide = SourceTree.read(SourceTree.ofRepository().root().resolve("docs/solo.md"));
        List<String> commands =
                COMMAND.matcher(guide).results().map(found -> found.group(1)).toList();
        assertThat(commands).hasSize(3);
        int rpcPort = FreePort.find();
        String stratum = "127.0.0.1:" + FreePort.find();
        String http = "127.0.0.1:" + FreePort.find();
        Path data = Files.createDirectories(home.resolve(".bitcoin"));
        Files.writeString(data.resolve("bitcoin.conf"), BITCOIN_CONF.formatted(rpcPort));
        NodeEndpoint endpoint = NodeEndpoint.cookie("http://127.0.0.1:" + rpcPort, data.resolve("regtest/.cookie"));

        PoolProcess daemon = inHome(List.of(bitcoind.toString(), "-datadir=" + data));
        try (JsonRpcClient node = new JsonRpcClient(endpoint, RpcLimits.DEFAULT)) {
            await().atMost(WAIT).ignoreExceptionsInstanceOf(NodeException.class).until(() -> height(node) == 0);

            try (PoolProcess init = type(commands.get(0) + " --listen " + stratum + " --http " + http)) {
                assertThat(init.awaitExit()).as(init.err()).isZero();
                assertThat(init.out()).contains("check: ok", "Dashboard: http://" + http + "/");
                assertThat(init.err().lines().filter(line -> line.matches("Who .*|  \\d\\) .*|.*\\]: ")))
                        .hasSize(6)
                        .allSatisfy(question -> assertThat(guide).contains(question.strip()));
            }
            String shown =
                    YAML.matcher(guide).results().findFirst().orElseThrow().group(1);
            assertThat(home.resolve("pool.yaml"))
                    .hasContent(shown.replace("/srv/alice", home.toRealPath().toString())
                            .replace(":18443", ":" + rpcPort)
                            .replace("0.0.0.0:3333", stratum)
                            .replace("0.0.0.0:8080", http));

            try (PoolProcess pool = type(commands.get(1));
                    PoolProcess miner = type(commands.get(2).replace("ADDRESS", MINER) + " --pool " + stratum)) {
                assertThat(miner.awaitExit()).as(miner.err() + pool.err()).isZero();
                await().atMost(WAIT).until(() -> height(node) > 0);
                pool.terminate();
                assertThat(pool.awaitExit()).as(pool.err()).isZero();
            }
            JsonNode block = node.ask("getblock", node.ask("getblockhash", 1).asText(), 2);
            assertThat(block.at("/tx/0/vout"))
                    .filteredOn(output -> output.path("value").decimalValue().signum() > 0)
                    .singleElement()
                    .satisfies(output -> {
                        assertThat(output.at("/scriptPubKey/address").asText()).isEqualTo(MINER);
                        assertThat(output.path("value").decimalValue()).isEqualByComparingTo(BigDecimal.valueOf(50));
                    });
        } finally {
            daemon.kill();
        }
    }

    private static int height(JsonRpcClient node) {
        return node.ask("getblockcount").asInt();
    }

    private PoolProcess type(String command) {
        List<String> words = new ArrayList<>(PoolProcess.java());
        words.add(PoolMain.class.getName());
        words.addAll(List.of(command.split(" ", -1)));
        return inHome(words);
    }

    /** Starts a program with the temporary directory as its home and working directory, and presses Enter twice. */
    private PoolProcess inHome(List<String> command) {
        List<String> words = new ArrayList<>(List.of(
                "bash", "-c", "cd \"$0\" && export HOME=\"$(pwd -P)\" && exec \"$@\" <<< $'\\n'", home.toString()));
        words.addAll(command);
        return PoolProcess.startProgram(words);
    }
}
