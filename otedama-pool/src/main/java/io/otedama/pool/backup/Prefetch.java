package io.otedama.pool.backup;

import io.otedama.internal.Threads;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;

/** Downloads objects a few ahead of their reader, because a day's log has thousands. Not thread-safe. */
final class Prefetch<K, V> implements AutoCloseable {
    private static final int AHEAD = 4;

    interface Loader<K, V> {
        V load(K key) throws IOException;
    }

    private final ExecutorService threads = Threads.pool("otedama-download", AHEAD, AHEAD);
    private final Deque<Future<V>> started = new ArrayDeque<>();
    private final Iterator<K> keys;
    private final Loader<K, V> loader;

    Prefetch(List<K> keys, Loader<K, V> loader) {
        this.keys = keys.iterator();
        this.loader = loader;
    }

    /** Returns the value of the next key, or throws what its download threw. */
    V next() throws IOException {
        while (started.size() < AHEAD && keys.hasNext()) {
            K key = keys.next();
            started.add(threads.submit(() -> loader.load(key)));
        }
        try {
            return started.remove().get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException failure ? failure : new IOException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the download was interrupted");
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
