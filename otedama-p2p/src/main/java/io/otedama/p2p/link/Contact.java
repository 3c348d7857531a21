package io.otedama.p2p.link;

import io.otedama.internal.ByteArrays;
import java.net.InetAddress;

/**
 * A pool's key and claimed address, unverified until the pool proves the key in a handshake.
 *
 * @param host name or IP address; empty if the pool is known only through its link
 * @param port 0 if it is known only through its link
 */
public record Contact(PeerKey key, String host, int port) {
    /** Returns the subnet whose addresses share limits: the IPv4 /24 or IPv6 /48. */
    public static long subnet(InetAddress address) {
        byte[] bytes = address.getAddress();
        int length = bytes.length == 4 ? 3 : 6;
        return (long) length << (Byte.SIZE * length) | ByteArrays.bigEndian(bytes, 0, length);
    }
}
