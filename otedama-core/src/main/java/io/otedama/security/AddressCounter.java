package io.otedama.security;

import io.otedama.annotation.Internal;
import java.net.InetAddress;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Enforces limits on open connections, per IP address and in total. Thread-safe; reads take no lock.
 *
 * <p>IPv6 addresses are grouped by /64, the smallest block that a subscriber gets, and IPv4-mapped addresses count as
 * IPv4. An address is tracked only while it has a connection, so the total limit also bounds memory.
 */
@Internal
public final class AddressCounter {
    private final int maxPerAddress;
    private final int maxTotal;
    private final Map<Source, Integer> counts = new ConcurrentHashMap<>();
    private volatile int total;

    /**
     * @param maxPerAddress most connections from one IPv4 address or IPv6 /64, at least 1
     * @param maxTotal most connections in all, at least 1
     * @throws IllegalArgumentException when a limit is below 1
     */
    public AddressCounter(int maxPerAddress, int maxTotal) {
        if (maxPerAddress < 1 || maxTotal < 1) {
            throw new IllegalArgumentException("connection limits must be at least 1, found " + maxPerAddress
                    + " per address and " + maxTotal + " in total");
        }
        this.maxPerAddress = maxPerAddress;
        this.maxTotal = maxTotal;
    }

    /** Counts a connection that opens, unless a limit is met. */
    public AddressVerdict acquire(InetAddress address) {
        return acquire(address.getAddress());
    }

    /**
     * @param address 4 or 16 bytes, most significant first
     * @throws IllegalArgumentException when it has another length
     */
    public synchronized AddressVerdict acquire(byte[] address) {
        Source source = Source.of(address);
        if (total >= maxTotal) {
            return AddressVerdict.POOL_FULL;
        }
        if (counts.getOrDefault(source, 0) >= maxPerAddress) {
            return AddressVerdict.ADDRESS_FULL;
        }
        counts.merge(source, 1, Integer::sum);
        total++;
        return AddressVerdict.ADMITTED;
    }

    /** Uncounts an admitted connection that ended; false, and nothing changes, when none is open from there. */
    public boolean release(InetAddress address) {
        return release(address.getAddress());
    }

    /**
     * @param address 4 or 16 bytes, most significant first
     * @throws IllegalArgumentException when it has another length
     */
    public synchronized boolean release(byte[] address) {
        Source source = Source.of(address);
        if (!counts.containsKey(source)) {
            return false;
        }
        counts.computeIfPresent(source, (key, count) -> count == 1 ? null : count - 1);
        total--;
        return true;
    }

    /** Whether both count as one: the same IPv4 address, or the same IPv6 /64. */
    public static boolean isSame(InetAddress one, InetAddress other) {
        return Source.of(one.getAddress()).equals(Source.of(other.getAddress()));
    }

    /** Connections open now. */
    public int total() {
        return total;
    }

    /** Connections open now from the address, or from its /64. */
    public int count(InetAddress address) {
        return counts.getOrDefault(Source.of(address.getAddress()), 0);
    }

    /** True when more than half of the places are taken: those of the address, or all. */
    public boolean isCrowded(InetAddress address) {
        return total() > maxTotal / 2 || count(address) > maxPerAddress / 2;
    }

    /** Addresses remembered now, never more than connections; an approximation while other threads open and close. */
    public int addresses() {
        return counts.size();
    }
}
