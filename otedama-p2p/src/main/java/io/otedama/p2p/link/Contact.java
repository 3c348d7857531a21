package io.otedama.p2p.link;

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
        long subnet = length;
        for (int i = 0; i < length; i++) {
            subnet = (subnet << 8) | (bytes[i] & 0xff);
        }
        return subnet;
    }
}
