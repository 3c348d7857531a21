package io.otedama.gateway.view;

import io.otedama.error.StoreException;
import io.otedama.spi.PoolClock;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes a store query fail fast after it has failed once. A query to an unreachable database blocks until its
 * connection times out, and views that can do without the result must not queue up behind one attempt after another.
 * Not thread-safe: {@link Cached} serialises the calls.
 */
final class StoreBackoff<T> implements Supplier<T> {
    private final Supplier<T> query;
    private final BooleanSupplier storeIsUnhealthy;
    private final PoolClock clock;
    private @Nullable StoreException failure;
    private long retryAtNs;

    /** @param storeIsUnhealthy while this holds, a failed query is not retried */
    StoreBackoff(Supplier<T> query, BooleanSupplier storeIsUnhealthy, PoolClock clock) {
        this.query = query;
        this.storeIsUnhealthy = storeIsUnhealthy;
        this.clock = clock;
    }

    @Override
    public T get() {
        long startNs = clock.nanoTime();
        if (failure != null && (startNs - retryAtNs < 0 || storeIsUnhealthy.getAsBoolean())) {
            throw failure;
        }
        try {
            T result = query.get();
            failure = null;
            return result;
        } catch (StoreException e) {
            long endNs = clock.nanoTime();
            failure = e;
            retryAtNs = endNs + (endNs - startNs); // Back off for as long as the failed query took.
            throw e;
        }
    }
}
