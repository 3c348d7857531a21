package io.otedama.node;

import io.otedama.node.rpc.CircuitLimits;
import io.otedama.node.rpc.RpcLimits;
import java.time.Duration;

/**
 * Every interval of {@link CoreNode} in one place.
 *
 * @param poll how often the node in use is asked for its best block when nothing notified us
 * @param watch how often every node is asked where it stands
 * @param refresh age at which a template is fetched again although the tip is the same
 * @param stuckAfter how long a node may stand still while another one is higher
 * @param returnAfter how long a preferred node must have been good before work comes from it again
 * @param backoffFirst pause after the first failure
 * @param backoffMax longest pause between attempts
 * @param longPoll how long a node is asked to wait for a new block before it is asked again: so long one of its threads is busy
 *     after the pool has died
 * @param rpc time-outs and sizes of single calls
 * @param circuit when a node is left alone, and for how long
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

    /** With those that an application may set. */
    NodeTiming with(Duration poll, Duration stuckAfter, Duration returnAfter) {
        return new NodeTiming(
                poll, watch, refresh, stuckAfter, returnAfter, backoffFirst, backoffMax, longPoll, rpc, circuit);
    }
}
