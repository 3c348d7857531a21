package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.Pool;
import io.otedama.chain.Hex;
import io.otedama.chain.Network;
import io.otedama.node.regtest.RegtestBlock;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.node.regtest.RegtestTransaction;
import io.otedama.pool.testkit.RegtestPool;
import io.otedama.pool.testkit.StepMiner;
import io.otedama.pow.Sha256dProofOfWork;
import io.otedama.security.AddressAuthenticator;
import io.otedama.spi.ClientClass;
import io.otedama.spi.CoinbaseSplitSource;
import io.otedama.stratum.StratumConfig;
import io.otedama.stratum.StratumServer;
import io.otedama.testkit.Tags;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Clients of every size class mine coinbases with many outputs over TCP. The embedded chain must accept each block, and
 * each coinbase must fill, but not exceed, the size that the miner's firmware supports.
 */
@Tag(Tags.SLOW)
class CoinbaseDirectIT {
    private static final String POOL = "bcrt1qdavt4j2sd7dlhqsavtnfxvzppw6k7qy97tmnu9";
    private static final String POOL_SCRIPT = "00146f58bac9506f9bfb821d62e69330410bb56f0085";
    private static final String OWNER = "2MxFajLApXpYk4VodBSZSt7rw8y4ryABkfA";
    private static final String OWNER_SCRIPT = "a91436e9f191e0b75036a77f65e2eaa4752443233fbe87";
    private static final List<String> AGENTS = List.of(
            "NerdMinerV2/1.8",
            "NiceHash/1.0",
            "Antminer S19/1.0",
            "Antminer S21/1.0",
            "whatsminer/v1.0",
            "PowerPlay-BM/1.0");
    private static final int BLOCKS_EACH = 3;
    private static final int LARGEST_OUTPUT_BYTES = 43;

    /** Space reserved for the longest owner script and the longest output count, which not every coinbase uses. */
    private static final int SLACK_BYTES = 24;

    /** A split with more payees, of every script type, than fit into any client's coinbase. */
    private record ManyPayees(boolean perOwner) implements CoinbaseSplitSource {
        private static final List<String> KINDS =
                List.of("0014%040x", "76a914%040x88ac", "a914%040x87", "5120%064x", "0020%064x");

        @Override
        public CoinbaseSplit split(long value, ClientClass clientClass, int budgetBytes) {
            List<Output> outputs = new ArrayList<>();
            for (int i = 0; i < 2_000; i++) {
                String script = KINDS.get(i % KINDS.size()).formatted(i + 1);
                outputs.add(new Output(Hex.decode(script), 1 + i));
            }
            return new CoinbaseSplit(1, outputs);
        }
    }

    @ParameterizedTest
    @CsvSource({"false," + POOL_SCRIPT, "true," + OWNER_SCRIPT})
    void chainAcceptsTheCoinbaseOfEveryClientClass(boolean perOwner, String remainderScript) throws Exception {
        RegtestChain chain = RegtestChain.builder()
                .network(Network.BITCOIN_REGTEST)
                .transactionsPerBlock(5)
                .build();
        try (RegtestServer node = RegtestServer.start(chain)) {
            StratumServer stratum = new StratumServer(StratumConfig.builder()
                    .listen(new InetSocketAddress("127.0.0.1", 0))
                    .build());
            try (Pool pool = RegtestPool.builder(node.url(), POOL, stratum)
                    .authenticator(new AddressAuthenticator(Network.BITCOIN_REGTEST))
                    .coinbaseSplits(new ManyPayees(perOwner))
                    .build()) {
                pool.start();
                int blocks = 0;
                for (String agent : AGENTS) {
                    mine(stratum.localAddress().getPort(), agent);
                    blocks += BLOCKS_EACH;
                    int next = blocks + 1; // The next miner must not start on a job for an older tip.
                    await().atMost(Duration.ofMinutes(5))
                            .until(() -> Objects.requireNonNull(pool.snapshot().job())
                                            .height()
                                    == next);
                }
            }
        }
        for (int height = 1; height <= AGENTS.size() * BLOCKS_EACH; height++) {
            ClientClass expected = ClientClass.ofUserAgent(AGENTS.get((height - 1) / BLOCKS_EACH));
            verify(chain.blockAt(height).orElseThrow(), expected, remainderScript);
        }
    }

    private static void mine(int port, String agent) throws Exception {
        try (StepMiner miner = new StepMiner(port, new Sha256dProofOfWork(), OWNER + ".rig", agent)) {
            miner.mine(BLOCKS_EACH);
        }
    }

    private static void verify(RegtestBlock block, ClientClass clientClass, String remainderScript) {
        int maxBytes = clientClass.maxCoinbaseBytes();
        RegtestTransaction coinbase = block.coinbase();
        assertThat(coinbase.baseBytes()).isLessThanOrEqualTo(maxBytes);
        // For the standard class, the block's sigop limit is reached before the size limit.
        if (clientClass != ClientClass.STANDARD) {
            assertThat(coinbase.baseBytes()).isGreaterThan(maxBytes - LARGEST_OUTPUT_BYTES - SLACK_BYTES);
        }
        List<String> scripts = coinbase.outputs().stream()
                .map(output -> Hex.encode(output.script()))
                .toList();
        assertThat(scripts.get(0)).isEqualTo(remainderScript);
        assertThat(scripts.get(scripts.size() - 1)).startsWith("6a24aa21a9ed");
        assertThat(scripts).as("somebody is paid beside the rest").hasSizeGreaterThan(2);
    }
}
