package io.otedama.bench.node;

import io.otedama.bench.run.LoopbackAddress;
import io.otedama.bench.run.ResultOutput;
import io.otedama.chain.Network;
import io.otedama.chain.Target;
import java.net.InetSocketAddress;
import java.time.Duration;

/**
 * Settings of a {@link MockNode}. Immutable.
 *
 * @param listen a loopback address; port 0 picks a free one
 * @param network provides the genesis block, address formats and subsidies
 * @param transactions per template, 0 to 5,000
 * @param blockEvery interval between automatic new blocks; zero disables them
 * @param bits compact network target
 * @param acceptBlocks whether a block submitted on the tip becomes the new tip
 * @param seed for the transactions; the same seed gives the same templates
 * @param scriptBytes extra witness bytes per transaction, 0 to 252, for larger blocks
 */
public record MockNodeConfig(
        InetSocketAddress listen,
        Network network,
        int transactions,
        Duration blockEvery,
        int bits,
        boolean acceptBlocks,
        long seed,
        int scriptBytes) {
    /** The most transactions that fit in a block together with a coinbase. */
    public static final int MAX_TRANSACTIONS = 5_000;

    /** Difficulty 1. */
    public static final int DIFFICULTY_1_BITS = 0x1d00ffff;

    /** Every second hash is a block. */
    public static final int REGTEST_BITS = 0x207fffff;

    private static final Duration MAX_BLOCK_INTERVAL = Duration.ofDays(1);

    /**
     * Validates the settings.
     *
     * @throws IllegalArgumentException naming the invalid value
     */
    public MockNodeConfig {
        LoopbackAddress.require(listen, "a mock node listens on loopback only, not on " + listen);
        ResultOutput.requireRange("transactions", transactions, 0, MAX_TRANSACTIONS);
        if (blockEvery.isNegative() || blockEvery.compareTo(MAX_BLOCK_INTERVAL) > 0) {
            throw new IllegalArgumentException("the block interval must be 0 s (never) to 1 day, found " + blockEvery);
        }

        Target.ofCompact(bits);
    }

    /**
     * Returns settings for a node on a free port of 127.0.0.1 that accepts submitted blocks but generates none itself.
     * At its difficulty, hardly any share is a block.
     */
    public static MockNodeConfig of(Network network, int transactions) {
        return of(network, transactions, DIFFICULTY_1_BITS, 0);
    }

    public static MockNodeConfig of(Network network, int transactions, int bits, int scriptBytes) {
        return new MockNodeConfig(
                LoopbackAddress.ANY_PORT, network, transactions, Duration.ZERO, bits, true, 1, scriptBytes);
    }
}
