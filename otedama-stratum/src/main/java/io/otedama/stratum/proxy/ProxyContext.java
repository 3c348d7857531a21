package io.otedama.stratum.proxy;

import io.netty.channel.EventLoopGroup;
import io.otedama.security.RepeatLog;
import io.otedama.stratum.transport.StratumLimits;
import java.time.Duration;

/**
 * The settings and services that all connections of a running proxy share.
 *
 * @param limits the connection limits
 * @param loops the event loops, which serve both miner and pool connections
 * @param failbackInterval the approximate interval between failback attempts to preferred pools
 */
record ProxyContext(
        ProxyConfig config,
        StratumLimits limits,
        EventLoopGroup loops,
        ProxyCounters tally,
        RepeatLog log,
        Duration failbackInterval) {}
