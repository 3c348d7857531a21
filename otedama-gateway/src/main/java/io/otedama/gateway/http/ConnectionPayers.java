package io.otedama.gateway.http;

import io.otedama.memory.MemoryBudget;
import io.otedama.security.AddressCounter;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What can pay for a gateway's connections: the budget, a few trusted places in it for operators, and a fixed reserve outside it.
 * Call with this object's lock, which also guards every {@link ConnectionMemory}.
 */
final class ConnectionPayers {
    /** The connections in the reserve, which have not shown a request yet or are health probes. */
    private static final int MAX_RESERVED = 16;

    /** The operators' requests that are trusted at the same time. Further ones are charged like a visitor's. */
    private static final int MAX_TRUSTED = 16;

    final MemoryBudget budget;

    /** Oldest first. */
    private final List<ConnectionMemory> reserved = new ArrayList<>();

    private final List<ConnectionMemory> trusted = new ArrayList<>();

    ConnectionPayers(MemoryBudget budget) {
        this.budget = budget;
    }

    /**
     * Adds a connection to the reserve, and returns the one that must make room for it. That is the oldest one of the address
     * with most, so that a flood displaces itself.
     */
    @Nullable
    ConnectionMemory reserve(ConnectionMemory connection) {
        reserved.add(connection);
        return reserved.size() <= MAX_RESERVED
                ? null
                : Collections.max(reserved, Comparator.comparingLong(one -> countReserved(one.address())));
    }

    private long countReserved(InetAddress address) {
        return reserved.stream()
                .filter(other -> AddressCounter.isSame(other.address(), address))
                .count();
    }

    boolean mayTrust() {
        return trusted.size() < MAX_TRUSTED;
    }

    void trust(ConnectionMemory connection) {
        trusted.add(connection);
    }

    boolean isTrusted(ConnectionMemory connection) {
        return trusted.contains(connection);
    }

    void remove(ConnectionMemory connection) {
        reserved.remove(connection);
        trusted.remove(connection);
    }
}
