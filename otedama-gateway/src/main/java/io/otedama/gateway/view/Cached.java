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
    private final Duration refreshTimeout;
    private final ReentrantLock refreshLock = new ReentrantLock();
    private final AtomicInteger invalidations = new AtomicInteger();
    private volatile @Nullable Entry<T> current;
    private volatile boolean refreshTimedOut;

    /**
     * A cached value.
     *
     * @param invalidations the number of invalidations before it was read
     */
    private record Entry<T>(T value, long atNs, int invalidations) {}

    /**
     * @param refreshTimeout how long other threads wait for a refresh before they use the previous value
     */
    public Cached(Supplier<T> source, PoolClock clock, long maxAgeNs, Duration refreshTimeout) {
        this.source = source;
        this.clock = clock;
        this.maxAgeNs = maxAgeNs;
        this.refreshTimeout = refreshTimeout;
    }

    /** Invalidates the cached value, and the result of any refresh that is in progress. */
    void invalidate() {
        invalidations.incrementAndGet();
    }

    /**
     * Returns the cached value, refreshing it if it is stale. May block as long as the source does, and propagates its
     * exceptions.
     */
    public T get() {
        Entry<T> cached = current;
        if (cached == null) {
            refreshLock.lock();
        } else if (isFresh(cached) || !tryAcquireRefreshLock()) {
            return cached.value;
        }
        try {
            Entry<T> latest = current;
            if (latest == null || !isFresh(latest)) {
                int invalidationsBefore = invalidations.get();
                latest = new Entry<>(source.get(), clock.nanoTime(), invalidationsBefore);
                current = latest;
            }
            return latest.value;
        } finally {
            refreshLock.unlock();
        }
    }

    /**
     * Tries to acquire the refresh lock, waiting for a running refresh. After one timeout, callers stop waiting until
     * the lock has been acquired again.
     */
    private boolean tryAcquireRefreshLock() {
        try {
            boolean acquired =
                    refreshLock.tryLock(refreshTimedOut ? 0 : refreshTimeout.toNanos(), TimeUnit.NANOSECONDS);
            refreshTimedOut = !acquired;
            return acquired;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private boolean isFresh(Entry<T> entry) {
        return entry.invalidations == invalidations.get() && clock.nanoTime() - entry.atNs < maxAgeNs;
    }
}
