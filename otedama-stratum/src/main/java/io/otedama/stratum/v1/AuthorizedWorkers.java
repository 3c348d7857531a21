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
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Entry(byte[] name, Worker worker, GuardedWorker guarded) {}

    private final List<Entry> entries = new ArrayList<>(1);
    private int last;

    /**
     * Adds a worker that is not known yet.
     *
     * @param user as the miner sent it: shares name it so, whatever the pool calls the worker
     */
    void add(String user, Worker worker, GuardedWorker hand) {
        entries.add(new Entry(user.getBytes(StandardCharsets.UTF_8), worker, hand));
    }

    /** The worker of that name, null when it is not authorized here. The last one found is tried first. */
    @Nullable
    Worker find(byte[] bytes, int from, int to) {
        int count = entries.size();
        for (int i = 0; i < count; i++) {
            int candidate = last + i < count ? last + i : last + i - count;
            byte[] name = entries.get(candidate).name;
            if (Arrays.equals(name, 0, name.length, bytes, from, to)) {
                last = candidate;
                return entries.get(candidate).worker;
            }
        }
        return null;
    }

    /** Place of the worker found last; it keeps it as long as the connection lives. */
    int place() {
        return last;
    }

    /** The guard's hand on the worker of that place. */
    GuardedWorker guarded(int place) {
        return entries.get(place).guarded;
    }

    boolean knows(String name) {
        byte[] bytes = name.getBytes(StandardCharsets.UTF_8);
        return find(bytes, 0, bytes.length) != null;
    }

    int count() {
        return entries.size();
    }
}
