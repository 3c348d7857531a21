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
    private Instance current;
    private boolean isClosed;

    private final class Instance {
        private final T client = opener.get();
        private int calls;
        private boolean isBroken;
    }

    /** One use of the client. */
    @FunctionalInterface
    public interface Call<T, R> {
        R with(T client) throws IOException;
    }

    /** @param closer must be idempotent, and must not block */
    public RenewedClient(Supplier<T> opener, Consumer<T> closer) {
        this.opener = opener;
        this.closer = closer;
        this.current = new Instance();
    }

    /** Makes a call. After {@link #close}, it gets the closed client. */
    public <R> R call(Call<T, R> call) throws IOException {
        Instance used = acquire();
        boolean hasError = false;
        try {
            return call.with(used.client);
        } catch (Error e) {
            hasError = true;
            throw e;
        } finally {
            release(used, hasError);
        }
    }

    private synchronized Instance acquire() {
        if (current.isBroken && !isClosed) {
            current = new Instance();
        }
        current.calls++;
        return current;
    }

    /** The error may have left the client intact, so its other calls may finish. */
    private synchronized void release(Instance used, boolean hasError) {
        used.isBroken |= hasError;
        if (--used.calls == 0 && used.isBroken) {
            closer.accept(used.client);
        }
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        closer.accept(current.client);
    }
}
