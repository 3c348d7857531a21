package io.otedama.security;

import io.otedama.annotation.Internal;
import io.otedama.internal.ByteArrays;
import org.jspecify.annotations.Nullable;

/**
 * A client's network identity for limits and bans: an IPv4 address, or an IPv6 /64, the smallest block that a
 * subscriber gets. IPv4-mapped IPv6 addresses count as IPv4.
 *
 * @param bits all 32 bits of an IPv4 address, or the first 64 bits of an IPv6 address
 */
@Internal
public record Source(boolean v6, long bits) {
    private static final int IPV4_BYTES = 4;
    private static final int IPV6_BYTES = 16;
    private static final int PREFIX_BYTES = 8;
    private static final long IPV4_SUBNET_MASK = 0xffff_ff00L;
    private static final long IPV6_SITE_MASK = 0xffff_ffff_ffff_0000L;

    /**
     * Returns the source of an IP address.
     *
     * @param address 4 or 16 bytes, most significant first
     * @throws IllegalArgumentException if the address has another length
     */
    public static Source of(byte[] address) {
        if (address.length == IPV4_BYTES) {
            return new Source(false, ByteArrays.bigEndian(address, 0, IPV4_BYTES));
        }
        if (address.length != IPV6_BYTES) {
            throw new IllegalArgumentException("an address has 4 or 16 bytes, found " + address.length);
        }
        long prefix = ByteArrays.bigEndian(address, 0, PREFIX_BYTES);
        boolean mapped = prefix == 0 && ByteArrays.bigEndian(address, PREFIX_BYTES, IPV4_BYTES) == 0xffffL;
        return mapped
                ? new Source(false, ByteArrays.bigEndian(address, IPV6_BYTES - IPV4_BYTES, IPV4_BYTES))
                : new Source(true, prefix);
    }

    /**
     * Returns the subnet whose addresses share rate limits: an IPv4 /24, the smallest routed network, or an IPv6 /48,
     * which a provider assigns to one site. A /64 would be the source itself, and one site has 65,536 of those.
     */
    @Internal
    public Source subnet() {
        return new Source(v6, bits & (v6 ? IPV6_SITE_MASK : IPV4_SUBNET_MASK));
    }

    /** Returns this source as an operator would write it in a ban. */
    @Internal
    public String network() {
        return subject(null).toString();
    }

    /**
     * Returns the subject for this source, such as {@code 203.0.113.7} or {@code 2001:db8:0:0:0:0:0:0/64}, or for one
     * worker at it if {@code worker} is not null.
     */
    Subject subject(@Nullable String worker) {
        byte[] bytes = new byte[v6 ? IPV6_BYTES : IPV4_BYTES];
        int length = v6 ? PREFIX_BYTES : IPV4_BYTES;
        ByteArrays.putBigEndian(bytes, 0, length, bits);
        return new Subject(new AddressRange(bytes, 8 * length), worker);
    }
}
