package io.otedama.stratum.transport;

import io.otedama.error.ConfigurationException;
import io.otedama.internal.ConfigChecks;
import io.otedama.session.MinerSession;

/**
 * The resource limits and timeouts of a Stratum server. Immutable. No input from a miner can make the server exceed
 * them.
 *
 * @param maxLineBytes longest request line, bytes before the line feed; a longer one ends the connection unparsed
 * @param maxPendingInboundBytes bytes of one connection that were read and wait to be decoded
 * @param maxIdBytes longest request id, bytes as sent, quotes included
 * @param maxOddIds pending submits of one connection whose id is a string, a fraction or has more than 18 digits; at
 *     the bound the connection is not read
 * @param maxInFlightSubmits submits of one connection that await a response; at the bound the connection is not read
 * @param maxRequestsPerSecond requests per second of one connection; above it shares that solve no block are rejected
 *     and other requests are delayed, without a penalty
 * @param requestBurst requests that one connection may send at once
 * @param maxMalformedLines malformed requests of one connection; the last of them closes it
 * @param maxWorkers workers that one connection may authorize
 * @param maxOutboundBytes bytes waiting to be sent to one miner; above it the connection is closed
 * @param holdOutboundBytes from here on work is held back (a newer job replaces it) and the connection is not read
 * @param slowConsumerMillis how long a connection may stay above {@code holdOutboundBytes}
 * @param handshakeMillis time to subscribe and authorize
 * @param idleMillis time without a byte received
 * @param messageMillis time from the first byte of a message to its last, to the second
 * @param maxConnections connections of the server
 * @param maxConnectionsPerAddress connections from one address; exempt networks have no bound of their own
 */
public record StratumLimits(
        int maxLineBytes,
        int maxPendingInboundBytes,
        int maxIdBytes,
        int maxOddIds,
        int maxInFlightSubmits,
        int maxRequestsPerSecond,
        int requestBurst,
        int maxMalformedLines,
        int maxWorkers,
        int maxOutboundBytes,
        int holdOutboundBytes,
        int slowConsumerMillis,
        int handshakeMillis,
        int idleMillis,
        int messageMillis,
        int maxConnections,
        int maxConnectionsPerAddress) {
    /** Largest piece that is read from a socket at once; at most this arrives after reading was stopped. */
    public static final int MAX_READ_BYTES = 16_384;

    /**
     * @throws ConfigurationException listing every value that is invalid
     */
    public StratumLimits {
        ConfigChecks checks = new ConfigChecks("stratum.limits.");
        checks.atLeast("maxLineBytes", maxLineBytes, 512);
        checks.atLeast("maxPendingInboundBytes", maxPendingInboundBytes, (long) maxLineBytes + MAX_READ_BYTES);
        checks.atLeast("maxIdBytes", maxIdBytes, 20);
        checks.atLeast("maxOddIds", maxOddIds, 1);
        checks.atLeast("maxInFlightSubmits", maxInFlightSubmits, 1);
        checks.atLeast("maxRequestsPerSecond", maxRequestsPerSecond, 1);
        checks.atLeast("requestBurst", requestBurst, 1);
        checks.atLeast("maxMalformedLines", maxMalformedLines, 1);
        checks.range("maxWorkers", maxWorkers, 1, MinerSession.MAX_WORKERS);
        checks.atLeast("holdOutboundBytes", holdOutboundBytes, 1_024);
        checks.atLeast("maxOutboundBytes", maxOutboundBytes, holdOutboundBytes);
        checks.atLeast("slowConsumerMillis", slowConsumerMillis, 1);
        checks.atLeast("handshakeMillis", handshakeMillis, 1);
        checks.atLeast("idleMillis", idleMillis, 1);
        checks.atLeast("messageMillis", messageMillis, 1);
        checks.atLeast("maxConnections", maxConnections, 1);
        checks.atLeast("maxConnectionsPerAddress", maxConnectionsPerAddress, 1);
        checks.throwIfAny();
    }

    /** The default limits, which suit ASICs and proxies on the public internet. */
    public static StratumLimits defaults() {
        return builder().build();
    }

    /** Starts from the defaults. */
    public static StratumLimitsBuilder builder() {
        return new StratumLimitsBuilder();
    }
}
