package io.otedama.bench.cases;

import io.otedama.Pool;
import io.otedama.PoolBuilder;
import io.otedama.bench.miner.MinerSettings;
import io.otedama.bench.node.MockNode;
import io.otedama.bench.node.MockNodeConfig;
import io.otedama.bench.run.LoopbackAddress;
import io.otedama.chain.Difficulty;
import io.otedama.node.CoreNode;
import io.otedama.session.FrontEnd;
import io.otedama.stratum.StratumConfig;
import java.io.IOException;
import java.util.function.UnaryOperator;

/** An in-process pool with its mock node; {@code close} stops both. */
final class MeasuredPool implements AutoCloseable {
    /** A difficulty so low that every hash is a share. */
    static final Difficulty EVERY_HASH = Difficulty.of("0.0000000001");

    /** A regtest address with the same script as the mainnet address below. */
    static final String ADDRESS = "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080";

    private static final String MAIN_ADDRESS = "bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4";

    final MockNode node;
    final Pool pool;

    /**
     * Starts the node and the pool.
     *
     * @param difficulty the fixed share difficulty
     * @param customizer applies additional settings
     */
    MeasuredPool(MockNodeConfig chain, FrontEnd server, Difficulty difficulty, UnaryOperator<PoolBuilder> customizer)
            throws IOException {
        node = new MockNode(chain);
        pool = customizer
                .apply(Pool.builder()
                        .node(CoreNode.builder()
                                .endpoint(node.url())
                                .emptyBlocks(false) // The measurements need full blocks.
                                .build())
                        .payoutAddress(chain.network().test() ? ADDRESS : MAIN_ADDRESS)
                        .fixedDifficulty(difficulty)
                        .difficultyBounds(difficulty, difficulty)
                        .frontEnd(server))
                .build();
        pool.start();
    }

    /** Returns settings for mainnet miners with at most {@code depth} outstanding shares each. */
    static MinerSettings miners(int depth) {
        return MinerSettings.plain(MAIN_ADDRESS + ".rig{n}", depth);
    }

    /** Returns a Stratum configuration that listens on a free port of 127.0.0.1. */
    static StratumConfig.Builder server() {
        return StratumConfig.builder().listen(LoopbackAddress.ANY_PORT);
    }

    @Override
    public void close() {
        pool.close();
        node.close();
    }
}
