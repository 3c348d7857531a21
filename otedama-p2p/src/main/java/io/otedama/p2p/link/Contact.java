package io.otedama.p2p.link;

import io.otedama.internal.ByteArrays;
import java.net.InetAddress;

/**
 * A pool and where it is said to listen. Nothing is proved before its key is shown in a handshake.
 *
 * @param host name or address; empty when it is only known by its link
 * @param port 0 when it is only known by its link
 */
public record Contact(MemberKey key, String host, int port) {
    /** The neighbourhood that shares limits: IPv4 /24 or IPv6 /48. */
    public static long subnet(InetAddress address) {
        byte[] bytes = address.getAddress();
        int length = bytes.length == 4 ? 3 : 6;
        return (long) length << (Byte.SIZE * length) | ByteArrays.bigEndian(bytes, 0, length);
    }
}
