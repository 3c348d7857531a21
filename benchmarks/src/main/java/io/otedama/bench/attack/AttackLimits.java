package io.otedama.bench.attack;

import io.otedama.bench.run.ResultOutput;

/**
 * The resource limits of one attack. Immutable.
 *
 * @param connections concurrent connections
 * @param connectsPerSecond new connections per second, in total
 * @param messagesPerSecond messages sent per second, in total
 * @param bytesPerSecond bytes sent per second, in total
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
