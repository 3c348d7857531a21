package io.otedama.session;

import io.otedama.annotation.Internal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The IP addresses from which one worker is or was connected. They are personal data, so they are kept only in memory, and
 * are in no snapshot. Thread-safe.
 */
@Internal
public final class WorkerAddresses {
    /** A whole farm may share one worker name, so connections from further addresses are only counted. */
    static final int MAX_ADDRESSES = 16;

    private final List<Entry> entries = new ArrayList<>(1);
    private int unlistedConnections;

    /**
     * One address of the worker.
     *
     * @param connections those that are open now
     * @param seenMillis the latest login or disconnect
     */
    @Internal
    public record Entry(String address, int connections, long seenMillis) {}

    WorkerAddresses() {}

    /** Counts a login, and returns whether its address is listed, which {@link #onDisconnect} needs to know. */
    synchronized boolean onLogin(String address, long nowMillis) {
        if (add(address, 1, nowMillis)) {
            return true;
        }
        if (entries.size() == MAX_ADDRESSES) {
            entries.stream()
                    .filter(entry -> entry.connections == 0)
                    .min(Comparator.comparingLong(Entry::seenMillis))
                    .ifPresent(entries::remove);
        }
        if (entries.size() == MAX_ADDRESSES) {
            unlistedConnections++;
            return false;
        }
        return entries.add(new Entry(address, 1, nowMillis));
    }

    synchronized void onDisconnect(String address, boolean isListed, long nowMillis) {
        if (isListed) {
            add(address, -1, nowMillis);
        } else {
            unlistedConnections--;
        }
    }

    private boolean add(String address, int connections, long nowMillis) {
        for (int i = 0; i < entries.size(); i++) {
            if (entries.get(i).address.equals(address)) {
                entries.set(i, new Entry(address, entries.get(i).connections + connections, nowMillis));
                return true;
            }
        }
        return false;
    }

    public synchronized List<Entry> list() {
        return List.copyOf(entries);
    }

    /** Returns the open connections that {@link #list} has no room for. */
    public synchronized int unlistedConnections() {
        return unlistedConnections;
    }
}
