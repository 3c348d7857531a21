package io.otedama.bench.bare;

import io.otedama.bench.run.LoopbackAddress;
import io.otedama.bench.run.ResultOutput;
import io.otedama.chain.Difficulty;
import java.net.InetSocketAddress;
import java.time.Duration;

/**
 * Settings of a {@link BareServer}. Immutable.
 *
 * @param listen a loopback address; port 0 picks a free one
 * @param loops threads that serve connections
 * @param branches length of a job's merkle branch; 11 corresponds to 1,024 to 2,047 transactions
 * @param extranonce2Size in bytes
 * @param difficulty the share difficulty
 * @param jobEvery interval between new jobs; zero disables them
 */
public record BareConfig(
        InetSocketAddress listen,
        int loops,
        int branches,
        int extranonce2Size,
        Difficulty difficulty,
        Duration jobEvery) {
    /** The size of Otedama's coinbase with one payout address. */
    public static final int COINBASE_BYTES = 168;

    /** The merkle branch length for the mock node's 2,000 transactions. */
    public static final int DEFAULT_BRANCHES = 11;

    /** 2^-32: nearly every hash is a share. */
    public static final String DEFAULT_DIFFICULTY = "0.000000000232830643653869";

    private static final int MAX_BRANCHES = 32;
    private static final int MAX_LOOPS = 1_024;

    /**
     * Validates the settings.
     *
     * @throws IllegalArgumentException naming the invalid value
     */
    public BareConfig {
        LoopbackAddress.require(listen, "the bare server listens on loopback only, not on " + listen);
        ResultOutput.requireRange("loops", loops, 1, MAX_LOOPS);
        ResultOutput.requireRange("branches", branches, 0, MAX_BRANCHES);
        ResultOutput.requireRange("extranonce2Size", extranonce2Size, 4, 8);
        if (jobEvery.isNegative()) {
            throw new IllegalArgumentException("the job interval must be 0 s (never) or more, found " + jobEvery);
        }
    }
}
