package io.otedama.bench.load;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.otedama.Pool;
import io.otedama.bench.BenchMain;
import io.otedama.bench.node.MockNode;
import io.otedama.bench.node.MockNodeConfig;
import io.otedama.chain.Network;
import io.otedama.node.CoreNode;
import io.otedama.stratum.StratumConfig;
import io.otedama.stratum.StratumServer;
import io.otedama.testkit.Tags;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag(Tags.BENCHMARK)
class TipCommandIT {
    private static final InetSocketAddress ANY_PORT = new InetSocketAddress("127.0.0.1", 0);

    @TempDir
    private Path directory;

    @Test
    void newBlocksAreTimedFromTheDaemonToTheLastMiner() throws Exception {
        MockNodeConfig blocks = new MockNodeConfig(
                ANY_PORT, Network.BITCOIN, 100, Duration.ofMillis(500), MockNodeConfig.DIFFICULTY_1_BITS, true, 1, 0);
        StratumServer server =
                new StratumServer(StratumConfig.builder().listen(ANY_PORT).build());
        Path file = directory.resolve("tip.json");
        try (MockNode node = new MockNode(blocks);
                Pool pool = Pool.builder()
                        .node(CoreNode.builder().endpoint(node.url()).build())
                        .payoutAddress("bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4")
                        .frontEnd(server)
                        .build()) {
            pool.start();
            String stratum = "127.0.0.1:" + server.localAddress().getPort();
            // The daemon gets a different host name than the pool, or both would wait in one queue.
            String daemon = node.url().replace("127.0.0.1", "localhost");
            String options = "tip --connections 5 --blocks 3 --seconds 300 --server " + stratum + " --node " + daemon;
            assertThat(BenchMain.execute((options + " --json " + file).split(" ", -1)))
                    .isZero();
        }
        JsonNode numbers = new ObjectMapper().readTree(file.toFile()).path("numbers");
        assertThat(numbers.path("tipToLastMinerMicros").path("count").asInt()).isGreaterThanOrEqualTo(3);
        JsonNode withTransactions = numbers.path("tipToLastMinerWithTransactionsMicros");
        assertThat(withTransactions.path("count").asInt()).isPositive();
        assertThat(numbers.has("otherProcessesCores")).isTrue();
    }
}
