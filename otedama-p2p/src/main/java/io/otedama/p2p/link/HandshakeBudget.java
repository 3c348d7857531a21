package io.otedama.p2p.link;

import io.otedama.internal.RecentMap;
import io.otedama.security.TokenBucket;
import java.net.InetAddress;
import java.util.Map;

/**
 * How many connections may begin a handshake, which takes a millisecond or two of the thread that all links share. Each address from
 * which a member has come may begin as many as all others together, so that a flood does not keep it out. Event loop.
 */
final class HandshakeBudget {
    /** At once, and in a second, from everywhere. */
    static final int BURST = 256;

    static final int PER_SECOND = 32;

    /** The same from one IPv4 /24 or IPv6 /48. */
    static final int SUBNET_BURST = 64;

    static final int SUBNET_PER_SECOND = 2;

    private static final int MAX_SUBNETS = 1_024;
    private static final int MAX_MEMBERS = 256;

    private final TokenBucket all;
    private final Map<Long, TokenBucket> subnets = RecentMap.byUse(MAX_SUBNETS);
    private final Map<InetAddress, Boolean> members = RecentMap.byUse(MAX_MEMBERS);
    private final Map<InetAddress, TokenBucket> ofMembers = RecentMap.byUse(MAX_MEMBERS);

    HandshakeBudget(long nowNs) {
        all = new TokenBucket(BURST, PER_SECOND, nowNs);
    }

    /** A member has proved its key from there. */
    void trust(InetAddress address) {
        members.put(address, true);
    }

    /** Whether a member has come from there. */
    boolean isTrusted(InetAddress address) {
        return members.get(address) != null;
    }

    boolean admits(InetAddress from, long nowNs) {
        if (isTrusted(from)) {
            return ofMembers
                    .computeIfAbsent(from, key -> new TokenBucket(BURST, PER_SECOND, nowNs))
                    .tryTake(1, nowNs);
        }
        return subnets.computeIfAbsent(
                                Contact.subnet(from), key -> new TokenBucket(SUBNET_BURST, SUBNET_PER_SECOND, nowNs))
                        .tryTake(1, nowNs)
                && all.tryTake(1, nowNs);
    }
}
