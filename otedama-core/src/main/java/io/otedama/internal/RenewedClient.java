package io.otedama.internal;

import java.io.IOException;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Holds a client, and replaces it after a call has ended with an {@link Error}. Apache HttpClient then closes its connection pool
 * for good, whereas a pool must survive a heap that was full for a moment. Thread-safe.
 */
public final class RenewedClient<T> implements AutoCloseable {
    private final Supplier<T> opener;
    private final Consumer<T> closer;

    // Guarded by this.
    private T client;
    private boolean isBroken;
    private boolean isClosed;

    /** One use of the client. */
    @FunctionalInterface
    public interface Call<T, R> {
        R with(T client) throws IOException;
    }

    /** @param closer must not block */
    public RenewedClient(Supplier<T> opener, Consumer<T> closer) {
        this.opener = opener;
        this.closer = closer;
        this.client = opener.get();
    }

    /** Makes a call. After {@link #close}, it gets the closed client. */
    public <R> R call(Call<T, R> call) throws IOException {
        T used = current();
        try {
            return call.with(used);
        } catch (Error e) {
            markBroken(used);
            throw e;
        }
    }

    /** Returns the client for a use that cannot break it. */
    public synchronized T current() {
        if (isBroken && !isClosed) {
            closer.accept(client);
            client = opener.get();
            isBroken = false;
        }
        return client;
    }

    /** Allocates nothing, because the heap may still be full. */
    private synchronized void markBroken(T used) {
        isBroken |= used.equals(client);
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        closer.accept(client);
    }
}
