package io.otedama.gateway.view;

import io.otedama.spi.PoolClock;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Caches the result of a supplier for a maximum age. One thread refreshes it while the others wait; if that takes too long,
 * they get the previous value. Thread-safe.
 */
public final class Cached<T> {
    private final Supplier<T> source;
    private final PoolClock clock;
    private final long maxAgeNs;
    private final Duration patience;
    private final ReentrantLock asking = new ReentrantLock();
    private final AtomicInteger changes = new AtomicInteger();
    private volatile @Nullable Taken<T> newest;
    private volatile boolean silent;

    /**
     * A cached value.
     *
     * @param changes the number of invalidations before it was read
     */
    private record Taken<T>(T value, long atNs, int changes) {}

    /**
     * @param patience how long other threads wait for a refresh before they use the previous value
     */
    public Cached(Supplier<T> source, PoolClock clock, long maxAgeNs, Duration patience) {
        this.source = source;
        this.clock = clock;
        this.maxAgeNs = maxAgeNs;
        this.patience = patience;
    }

    /** Invalidates the cached value, and the result of any refresh that is in progress. */
    void expire() {
        changes.incrementAndGet();
    }

    /**
     * Returns the cached value, refreshing it if it is stale. May block as long as the source does, and propagates its
     * exceptions.
     */
    public T get() {
        Taken<T> known = newest;
        if (known == null) {
            asking.lock();
        } else if (isFresh(known) || !isMyTurn()) {
            return known.value;
        }
        try {
            Taken<T> again = newest;
            if (again == null || !isFresh(again)) {
                int before = changes.get();
                again = new Taken<>(source.get(), clock.nanoTime(), before);
                newest = again;
            }
            return again.value;
        } finally {
            asking.unlock();
        }
    }

    /**
     * Tries to acquire the refresh lock, waiting for a running refresh. After one timeout, callers stop waiting until
     * the lock has been acquired again.
     */
    private boolean isMyTurn() {
        try {
            boolean mine = asking.tryLock(silent ? 0 : patience.toNanos(), TimeUnit.NANOSECONDS);
            silent = !mine;
            return mine;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private boolean isFresh(Taken<T> taken) {
        return taken.changes == changes.get() && clock.nanoTime() - taken.atNs < maxAgeNs;
    }
}
