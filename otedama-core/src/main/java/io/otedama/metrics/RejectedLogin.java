package io.otedama.metrics;

import io.otedama.annotation.Internal;

/**
 * A user name that keeps being rejected at one IP address. Anybody can choose the name, and the reason may quote it.
 *
 * @param name printable ASCII, without a password
 * @param region the regional server that rejects it; empty for this pool
 * @param knownNetwork whether a miner in the same IPv4 /24 or IPv6 /48 has had a share accepted
 */
@Internal
public record RejectedLogin(
        String name,
        String reason,
        String address,
        String region,
        long attempts,
        long firstMillis,
        long lastMillis,
        boolean knownNetwork) {
    /** Identifies one series of rejections while its counts grow. */
    @Internal
    public record Id(String name, String address, String region, long firstMillis) {}

    public Id id() {
        return new Id(name, address, region, firstMillis);
    }

    public RejectedLogin at(String server) {
        return new RejectedLogin(name, reason, address, server, attempts, firstMillis, lastMillis, knownNetwork);
    }
}
