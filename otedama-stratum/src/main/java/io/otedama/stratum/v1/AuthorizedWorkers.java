package io.otedama.stratum.v1;

import io.otedama.security.GuardedWorker;
import io.otedama.session.Worker;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The workers that one connection has authorized, looked up by the bytes of their names. Confined to the event loop.
 */
final class AuthorizedWorkers {
    @SuppressWarnings("ArrayRecordComponent") // The array is never compared.
    private record Entry(byte[] name, Worker worker, GuardedWorker guarded) {}

    private final List<Entry> entries = new ArrayList<>(1);
    private int lastFound;

    /**
     * Adds a newly authorized worker.
     *
     * @param user the name as the miner sent it, which its shares use even if the pool's name for the worker differs
     */
    void add(String user, Worker worker, GuardedWorker guarded) {
        entries.add(new Entry(user.getBytes(StandardCharsets.UTF_8), worker, guarded));
    }

    /**
     * Returns the worker with the given name, or null if it is not authorized on this connection. The most recent match
     * is tried first.
     */
    @Nullable
    Worker find(byte[] bytes, int from, int to) {
        int count = entries.size();
        for (int i = 0; i < count; i++) {
            int candidate = lastFound + i < count ? lastFound + i : lastFound + i - count;
            byte[] name = entries.get(candidate).name;
            if (Arrays.equals(name, 0, name.length, bytes, from, to)) {
                lastFound = candidate;
                return entries.get(candidate).worker;
            }
        }
        return null;
    }

    /** Returns the index of the most recently found worker. An index is stable for the life of the connection. */
    int lastFoundIndex() {
        return lastFound;
    }

    /** Returns the guard's handle for the worker at the given index. */
    GuardedWorker guarded(int index) {
        return entries.get(index).guarded;
    }

    boolean contains(String name) {
        byte[] bytes = name.getBytes(StandardCharsets.UTF_8);
        return find(bytes, 0, bytes.length) != null;
    }

    int count() {
        return entries.size();
    }
}
