package io.otedama.testkit;

import io.otedama.error.SessionStoreException;
import io.otedama.spi.SessionStore;
import io.otedama.spi.WorkerState;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;

/** An in-memory session store that keeps its data after being closed and fails on demand. */
public final class FakeSessionStore implements SessionStore {
    public final Map<String, WorkerState> states = new ConcurrentHashMap<>();
    public volatile boolean failing;
    public volatile boolean closed;
    public volatile int maxWorkers = DEFAULT_MAX_WORKERS;
    public volatile int syncs;

    private void failIfRequested() {
        if (failing) {
            throw new SessionStoreException("the disk is gone");
        }
    }

    @Override
    public WorkerState load(String worker) {
        failIfRequested();
        return states.get(worker);
    }

    @Override
    public boolean save(String worker, WorkerState state) {
        failIfRequested();
        if (states.size() >= maxWorkers && !states.containsKey(worker)) {
            return false;
        }
        states.put(worker, state);
        return true;
    }

    @Override
    public int forget(long seenBeforeMillis) {
        failIfRequested();
        int before = states.size();
        states.values().removeIf(state -> state.lastSeenMillis() < seenBeforeMillis);
        return before - states.size();
    }

    @Override
    @SuppressWarnings("NonAtomicVolatileUpdate")
    public void sync() {
        failIfRequested();
        syncs++;
    }

    @Override
    public void forEach(BiConsumer<String, WorkerState> action) {
        failIfRequested();
        states.forEach(action);
    }

    @Override
    public int size() {
        return states.size();
    }

    @Override
    public void close() {
        closed = true;
        failIfRequested();
    }
}
