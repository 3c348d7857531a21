package io.otedama.security;

import io.otedama.internal.ByteArrays;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.regex.Pattern;

/**
 * An IP network in CIDR notation, such as {@code 10.0.0.0/8} or {@code ::1/128}, or a single address without the slash.
 * Immutable. Parsing never uses DNS.
 */
public final class AddressRange {
    /** Matches abbreviated IPv4 addresses, which are rejected because the JDK would parse 10/8 as 0.0.0.10/8. */
    private static final Pattern INCOMPLETE = Pattern.compile("[0-9]+|(?:[0-9]+\\.){0,2}[0-9]+/.*");

    private static final Pattern NUMERIC = Pattern.compile("[0-9.]++|[0-9a-fA-F.]*+:[0-9a-fA-F:.]*+");

    private final byte[] network;
    private final int prefixBits;

    /** @param network 4 or 16 bytes; the range takes ownership of the array */
    AddressRange(byte[] network, int prefixBits) {
        this.network = network;
        this.prefixBits = prefixBits;
        for (int i = 0; i < network.length; i++) {
            network[i] &= (byte) mask(i);
        }
    }

    /**
     * Parses a numeric address or CIDR network.
     *
     * @throws IllegalArgumentException if the text is neither
     */
    public static AddressRange parse(String cidr) {
        int slash = cidr.indexOf('/');
        String address = slash < 0 ? cidr : cidr.substring(0, slash);
        if (!NUMERIC.matcher(address).matches()) {
            throw new IllegalArgumentException("'" + cidr + "' is not a network such as 10.0.0.0/8");
        }
        if (INCOMPLETE.matcher(cidr).matches()) {
            throw new IllegalArgumentException(
                    "'" + cidr + "' has fewer than four numbers; write a full IPv4 address, as in 10.0.0.0/8");
        }
        try {
            byte[] bytes = InetAddress.getByName(address).getAddress();
            int bits = slash < 0 ? bytes.length * 8 : Integer.parseInt(cidr.substring(slash + 1));
            if (bits < 0 || bits > bytes.length * 8) {
                throw new IllegalArgumentException("'" + cidr + "' has an invalid prefix length");
            }
            return new AddressRange(bytes, bits);
        } catch (UnknownHostException | NumberFormatException e) {
            throw new IllegalArgumentException("'" + cidr + "' is not a network such as 10.0.0.0/8", e);
        }
    }

    /** Returns whether the address lies in this range. */
    public boolean contains(InetAddress candidate) {
        return contains(candidate.getAddress());
    }

    /**
     * Returns whether the address is in this network.
     *
     * @param candidate 4 or 16 bytes, most significant first
     */
    public boolean contains(byte[] candidate) {
        if (candidate.length != network.length) {
            return false;
        }
        for (int i = 0; 8 * i < prefixBits; i++) {
            if (((candidate[i] ^ network[i]) & mask(i)) != 0) {
                return false;
            }
        }
        return true;
    }

    /** Returns whether every address of the other network is in this network. */
    public boolean containsAll(AddressRange other) {
        return other.prefixBits >= prefixBits && contains(other.network);
    }

    /** Returns the prefix length in bits. */
    public int prefixBits() {
        return prefixBits;
    }

    /** Returns true for a range of IPv6 addresses, and false for IPv4. */
    public boolean isIpv6() {
        return network.length > 4;
    }

    /** Returns a copy of the network address: 4 or 16 bytes, most significant first. */
    public byte[] firstAddress() {
        return network.clone();
    }

    private int mask(int index) {
        int bits = Math.min(8, Math.max(0, prefixBits - 8 * index));
        return 0xff << (8 - bits) & 0xff;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof AddressRange range
                && range.prefixBits == prefixBits
                && Arrays.equals(range.network, network);
    }

    /**
     * Hashes the first 64 bits. A sum of bytes would collide for neighbouring networks, which are often banned
     * together.
     */
    @Override
    public int hashCode() {
        return 31 * Long.hashCode(ByteArrays.bigEndian(network, 0, Math.min(network.length, Long.BYTES))) + prefixBits;
    }

    /**
     * Returns the network in CIDR notation, without the prefix length for a single address: {@code 203.0.113.7},
     * {@code 10.0.0.0/8}.
     */
    @Override
    public String toString() {
        try {
            String address = InetAddress.getByAddress(network).getHostAddress();
            return prefixBits == 8 * network.length ? address : address + "/" + prefixBits;
        } catch (UnknownHostException e) {
            throw new IllegalStateException("an IP address of 4 or 16 bytes was unexpectedly rejected", e);
        }
    }
}
