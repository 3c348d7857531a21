package io.otedama.stratum.transport;

import io.otedama.error.ConfigurationException;
import io.otedama.internal.ConfigChecks;
import io.otedama.session.MinerSession;

/**
 * The resource limits and timeouts of a Stratum server. Immutable. No input from a miner can make the server exceed
 * them.
 *
 * @param maxLineBytes the maximum length of a request line in bytes, without the line feed; a longer line closes the
 *     connection without being parsed
 * @param maxPendingInboundBytes the maximum bytes per connection that have been read but not yet decoded
 * @param maxIdBytes the maximum length of a request id in bytes as sent, including quotes
 * @param maxOddIds the maximum pending submits per connection whose id is a string, a fraction or has more than 18
 *     digits; reading pauses at the limit
 * @param maxInFlightSubmits the maximum submits per connection that await a response; reading pauses at the limit
 * @param maxRequestsPerSecond the request rate limit per connection; above it, shares that solve no block are rejected
 *     and other requests are delayed, without a penalty
 * @param requestBurst the number of requests that one connection may send at once
 * @param maxMalformedLines the number of malformed requests at which a connection is closed
 * @param maxWorkers the number of workers that one connection may authorize
 * @param maxOutboundBytes the maximum bytes queued for one miner; above it, the connection is closed
 * @param holdOutboundBytes the queued bytes at which reading pauses and jobs are deferred (a newer job replaces a
 *     deferred one)
 * @param slowConsumerMillis how long a connection may stay above {@code holdOutboundBytes}
 * @param handshakeMillis the time allowed to subscribe and authorize
 * @param idleMillis the time allowed without receiving a byte
 * @param messageMillis the time allowed from the first byte of a message to its last, checked once a second
 * @param maxConnections the maximum number of connections to the server
 * @param maxConnectionsPerAddress the maximum number of connections from one address; exempt networks have no
 *     per-address limit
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
    /** The maximum size of one socket read, and therefore the most that can arrive after reading is paused. */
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

    /** Returns the default limits, which suit ASICs and proxies on the public internet. */
    public static StratumLimits defaults() {
        return builder().build();
    }

    /** Returns a builder that starts from the defaults. */
    public static StratumLimitsBuilder builder() {
        return new StratumLimitsBuilder();
    }
}
