package io.otedama.node;

import io.otedama.node.rpc.CircuitLimits;
import io.otedama.node.rpc.RpcLimits;
import java.time.Duration;

/**
 * The intervals and time-outs of a {@link CoreNode}.
 *
 * @param poll how often the active daemon is polled for its tip in the absence of notifications
 * @param watch how often every daemon's chain state is probed
 * @param refresh age at which a template is fetched again although the tip is unchanged
 * @param stuckAfter how long a daemon's tip may stay unchanged while another daemon is ahead, and how long it may be behind
 *     its own headers
 * @param returnAfter how long a preferred daemon must be healthy before failback
 * @param backoffFirst delay after the first failure
 * @param backoffMax longest delay between attempts
 * @param longPoll duration of one long poll, and so the longest that a daemon's RPC thread stays busy after the pool
 *     has died
 * @param rpc time-outs and size limits of single calls
 * @param circuit circuit breaker settings
 */
record NodeTiming(
        Duration poll,
        Duration watch,
        Duration refresh,
        Duration stuckAfter,
        Duration returnAfter,
        Duration backoffFirst,
        Duration backoffMax,
        Duration longPoll,
        RpcLimits rpc,
        CircuitLimits circuit) {
    static final NodeTiming DEFAULT = new NodeTiming(
            Duration.ofSeconds(1),
            Duration.ofSeconds(3),
            Duration.ofSeconds(30),
            Duration.ofSeconds(60),
            Duration.ofSeconds(30),
            Duration.ofMillis(500),
            Duration.ofSeconds(10),
            Duration.ofSeconds(1),
            RpcLimits.DEFAULT,
            CircuitLimits.DEFAULT);

    /** Returns a copy with new values for the intervals that an application can configure. */
    NodeTiming with(Duration poll, Duration stuckAfter, Duration returnAfter) {
        return new NodeTiming(
                poll, watch, refresh, stuckAfter, returnAfter, backoffFirst, backoffMax, longPoll, rpc, circuit);
    }
}
