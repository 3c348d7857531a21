package io.otedama.gateway.auth;

import io.otedama.internal.RecentMap;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Something for each address that was seen lately, an IPv6 address standing for its /64. Bounded: the address that was not seen for
 * the longest time leaves. Any thread, one at a time.
 */
public final class AddressTable<T> {
    private static final int PREFIX_BYTES = 8;

    private final Map<ByteBuffer, T> table;
    private final Supplier<T> maker;

    /**
     * @param maxAddresses one more makes the oldest leave
     */
    public AddressTable(int maxAddresses, Supplier<T> maker) {
        this.maker = maker;
        this.table = RecentMap.byUse(maxAddresses);
    }

    /** Looks at or changes what belongs to an address. */
    public synchronized <R> R with(InetAddress address, Function<T, R> action) {
        return action.apply(table.computeIfAbsent(source(address), s -> maker.get()));
    }

    /** Addresses in it. */
    synchronized int size() {
        return table.size();
    }

    private static ByteBuffer source(InetAddress address) {
        byte[] bytes = address.getAddress();
        return ByteBuffer.wrap(bytes, 0, Math.min(bytes.length, PREFIX_BYTES));
    }
}
