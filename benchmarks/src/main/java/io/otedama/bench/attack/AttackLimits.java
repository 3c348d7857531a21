package io.otedama.bench.attack;

import io.otedama.bench.run.ResultOutput;

/**
 * How much one attack may do. Immutable.
 *
 * @param connections at one time
 * @param connectsPerSecond begun, by all seats together
 * @param messagesPerSecond sent, by all connections together
 * @param bytesPerSecond sent, by all connections together
 */
public record AttackLimits(int connections, int connectsPerSecond, int messagesPerSecond, int bytesPerSecond) {
    /** Connections at one time. */
    public static final int MAX_CONNECTIONS = 4_096;

    /** Connections begun per second. */
    public static final int MAX_CONNECTS_PER_SECOND = 20_000;

    /** Messages per second. */
    public static final int MAX_MESSAGES_PER_SECOND = 500_000;

    /** Bytes per second. */
    public static final int MAX_BYTES_PER_SECOND = 200_000_000;

    /** Seconds of one attack. */
    public static final int MAX_SECONDS = 60;

    /**
     * @throws IllegalArgumentException naming what is out of range
     */
    public AttackLimits {
        ResultOutput.requireRange("connections", connections, 1, MAX_CONNECTIONS);
        ResultOutput.requireRange("connectsPerSecond", connectsPerSecond, 1, MAX_CONNECTS_PER_SECOND);
        ResultOutput.requireRange("messagesPerSecond", messagesPerSecond, 1, MAX_MESSAGES_PER_SECOND);
        ResultOutput.requireRange("bytesPerSecond", bytesPerSecond, 1, MAX_BYTES_PER_SECOND);
    }
}
