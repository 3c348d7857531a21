package io.otedama.bench.load;

import io.otedama.internal.Calls;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** Loopback addresses for the connections to come from: 127.1.0.1, 127.1.0.2, … in turn. */
public final class SourceAddresses {
    /** The maximum number of source addresses. */
    static final int MAX = 60_000;

    private static final int PER_THIRD_BYTE = 250;

    private SourceAddresses() {}

    /**
     * Assigns addresses to miners in round-robin order.
     *
     * @param count the number of addresses; 0 lets the system choose
     */
    public static IntFunction<@Nullable SocketAddress> roundRobin(int count) {
        return miner ->
                count == 0 ? null : loopback(1, miner % count / PER_THIRD_BYTE, 1 + miner % count % PER_THIRD_BYTE);
    }

    /** Returns the address 127.second.third.fourth with an ephemeral port. */
    public static SocketAddress loopback(int second, int third, int fourth) {
        return new InetSocketAddress(ipv4(127, second, third, fourth), 0);
    }

    /** Builds an IPv4 address from the lowest byte of each argument. */
    public static InetAddress ipv4(int first, int second, int third, int fourth) {
        return Calls.withoutCheckedException(
                () -> InetAddress.getByAddress(new byte[] {(byte) first, (byte) second, (byte) third, (byte) fourth}),
                "four bytes are always a valid IPv4 address");
    }
}
