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
    /** The maximum number of concurrent connections. */
    public static final int MAX_CONNECTIONS = 4_096;

    /** The maximum number of new connections per second. */
    public static final int MAX_CONNECTS_PER_SECOND = 20_000;

    /** The maximum number of messages per second. */
    public static final int MAX_MESSAGES_PER_SECOND = 500_000;

    /** The maximum number of bytes per second. */
    public static final int MAX_BYTES_PER_SECOND = 200_000_000;

    /** The maximum duration of one attack, in seconds. */
    public static final int MAX_SECONDS = 60;

    /**
     * Validates the limits.
     *
     * @throws IllegalArgumentException naming the value that is out of range
     */
    public AttackLimits {
        ResultOutput.requireRange("connections", connections, 1, MAX_CONNECTIONS);
        ResultOutput.requireRange("connectsPerSecond", connectsPerSecond, 1, MAX_CONNECTS_PER_SECOND);
        ResultOutput.requireRange("messagesPerSecond", messagesPerSecond, 1, MAX_MESSAGES_PER_SECOND);
        ResultOutput.requireRange("bytesPerSecond", bytesPerSecond, 1, MAX_BYTES_PER_SECOND);
    }
}
