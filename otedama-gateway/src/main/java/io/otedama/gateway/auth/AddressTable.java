package io.otedama.gateway.auth;

import io.otedama.internal.RecentMap;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A bounded map from recently seen IP addresses to a value, in which an IPv6 address stands for its /64. The least recently
 * used entry is evicted. Thread-safe.
 */
public final class AddressTable<T> {
    private static final int PREFIX_BYTES = 8;

    private final Map<ByteBuffer, T> table;
    private final Supplier<T> valueFactory;

    /**
     * @param maxAddresses the capacity
     */
    public AddressTable(int maxAddresses, Supplier<T> valueFactory) {
        this.valueFactory = valueFactory;
        this.table = RecentMap.byUse(maxAddresses);
    }

    /** Applies an action to the value of an address, under the table's lock. */
    public synchronized <R> R with(InetAddress address, Function<T, R> action) {
        return action.apply(table.computeIfAbsent(keyOf(address), s -> valueFactory.get()));
    }

    /** Returns the number of entries. */
    synchronized int size() {
        return table.size();
    }

    private static ByteBuffer keyOf(InetAddress address) {
        byte[] bytes = address.getAddress();
        return ByteBuffer.wrap(bytes, 0, Math.min(bytes.length, PREFIX_BYTES));
    }
}
