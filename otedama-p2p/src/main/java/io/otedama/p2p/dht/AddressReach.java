package io.otedama.p2p.dht;

import io.otedama.security.AddressRange;
import java.net.InetAddress;
import java.util.List;
import java.util.stream.Stream;

/**
 * The scope from which an IP address is reachable. It keeps addresses supplied by other pools from directing this pool
 * into its own private network.
 */
enum AddressReach {
    /** Reachable from the internet. */
    PUBLIC,
    /** Reachable only within a private network. */
    PRIVATE,
    /** Reachable only from the same host. */
    LOOPBACK,
    /** Cannot be a pool's address: multicast, link-local, translated and reserved addresses. */
    NONE;

    private static final List<AddressRange> PRIVATE_RANGES =
            ranges("10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16", "100.64.0.0/10", "fc00::/7");
    private static final List<AddressRange> LOOPBACK_RANGES = ranges("127.0.0.0/8", "::1/128");
    private static final List<AddressRange> UNUSABLE_RANGES = ranges(
            "0.0.0.0/8",
            "169.254.0.0/16",
            "192.0.0.0/24",
            "224.0.0.0/3",
            "::/8",
            "64:ff9b::/32",
            "100::/8",
            "2001::/32",
            "2002::/16",
            "fe00::/8",
            "ff00::/8");

    private static List<AddressRange> ranges(String... texts) {
        return Stream.of(texts).map(AddressRange::parse).toList();
    }

    static AddressReach of(InetAddress inetAddress) {
        byte[] address = inetAddress.getAddress();
        if (isIn(LOOPBACK_RANGES, address)) {
            return LOOPBACK;
        }
        if (isIn(PRIVATE_RANGES, address)) {
            return PRIVATE;
        }
        return isIn(UNUSABLE_RANGES, address) ? NONE : PUBLIC;
    }

    private static boolean isIn(List<AddressRange> ranges, byte[] address) {
        return ranges.stream().anyMatch(range -> range.contains(address));
    }

    /**
     * Returns whether a pool in this scope may connect to an address of the given scope that another pool has supplied.
     */
    boolean mayDial(AddressReach target) {
        return target == PUBLIC || (target == this && target != NONE);
    }
}
