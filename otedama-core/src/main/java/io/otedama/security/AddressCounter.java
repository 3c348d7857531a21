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
     * Creates a counter with the given limits.
     *
     * @param maxPerAddress the maximum number of connections from one IPv4 address or IPv6 /64, at least 1
     * @param maxTotal the maximum total number of connections, at least 1
     * @throws IllegalArgumentException if a limit is below 1
     */
    public AddressCounter(int maxPerAddress, int maxTotal) {
        if (maxPerAddress < 1 || maxTotal < 1) {
            throw new IllegalArgumentException("connection limits must be at least 1, found " + maxPerAddress
                    + " per address and " + maxTotal + " in total");
        }
        this.maxPerAddress = maxPerAddress;
        this.maxTotal = maxTotal;
    }

    /** Counts a new connection, unless a limit has been reached. */
    public AddressVerdict acquire(InetAddress address) {
        return acquire(address.getAddress());
    }

    /**
     * Counts a new connection, unless a limit has been reached.
     *
     * @param address 4 or 16 bytes, most significant first
     * @throws IllegalArgumentException if the address has another length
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

    /**
     * Releases the slot of an admitted connection that has closed. Returns false, and changes nothing, if the address
     * has no open connection.
     */
    public boolean release(InetAddress address) {
        return release(address.getAddress());
    }

    /**
     * Releases the slot of an admitted connection that has closed. Returns false if the address has no open connection.
     *
     * @param address 4 or 16 bytes, most significant first
     * @throws IllegalArgumentException if the address has another length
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

    /** Returns whether two addresses share a limit: they are the same IPv4 address, or in the same IPv6 /64. */
    public static boolean isSame(InetAddress first, InetAddress second) {
        return Source.of(first.getAddress()).equals(Source.of(second.getAddress()));
    }

    /** Returns the number of open connections. */
    public int total() {
        return total;
    }

    /** Returns the number of open connections from the address, or from its /64. */
    public int count(InetAddress address) {
        return counts.getOrDefault(Source.of(address.getAddress()), 0);
    }

    /** Returns whether more than half of the address's connection slots, or of all slots, are in use. */
    public boolean isCrowded(InetAddress address) {
        return total() > maxTotal / 2 || count(address) > maxPerAddress / 2;
    }

    /**
     * Returns the number of tracked addresses, which never exceeds the number of connections. The result is approximate
     * while other threads open and close connections.
     */
    public int addresses() {
        return counts.size();
    }
}
