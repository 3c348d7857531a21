package io.otedama.bench.load;

import io.otedama.internal.Calls;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** Loopback addresses for the connections to come from: 127.1.0.1, 127.1.0.2, … in turn. */
public final class SourceAddresses {
    /** As many as there are. */
    static final int MAX = 60_000;

    private static final int PER_THIRD_BYTE = 250;

    private SourceAddresses() {}

    /** @param count 0: the system chooses */
    public static IntFunction<@Nullable SocketAddress> inTurn(int count) {
        return miner ->
                count == 0 ? null : loopback(1, miner % count / PER_THIRD_BYTE, 1 + miner % count % PER_THIRD_BYTE);
    }

    /** 127.second.third.fourth, any port. */
    public static SocketAddress loopback(int second, int third, int fourth) {
        return new InetSocketAddress(ipv4(127, second, third, fourth), 0);
    }

    /** Of each number the lowest byte counts. */
    public static InetAddress ipv4(int first, int second, int third, int fourth) {
        return Calls.withoutCheckedException(
                () -> InetAddress.getByAddress(new byte[] {(byte) first, (byte) second, (byte) third, (byte) fourth}),
                "four bytes are always a valid IPv4 address");
    }
}
