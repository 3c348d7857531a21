package io.otedama.metrics;

import io.otedama.annotation.Internal;
import io.otedama.health.HealthCode;
import io.otedama.internal.Threads;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.PoolClock;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Reports a disk's free space, read on demand and cached for {@value #FRESH_MS} ms. If the disk hangs, only one caller
 * waits, and only briefly; the others get the cached value. Thread-safe.
 */
@Internal
public final class FreeSpace {
    /**
     * The free space in bytes below which an operator should act. At 10,000 shares per second it lasts a quarter of an
     * hour.
     */
    public static final long LOW_BYTES = 1L << 30;

    /** How long a reading is cached, in milliseconds. */
    public static final long FRESH_MS = 2_000;

    /** The value returned when the free space is unknown. */
    public static final long UNKNOWN = -1;

    /** Bounds the wait for a reading, because the caller may be the one that has to report a hung disk. */
    private static final long READ_TIMEOUT_MS = 5_000;

    private final Reading reading;
    private final PoolClock clock;
    private final long readTimeoutMs;
    private final AtomicBoolean refreshing = new AtomicBoolean();
    private volatile long bytes = UNKNOWN;
    private volatile long refreshedNs;
    private volatile boolean hasReading;

    /** Reads a disk's free space in bytes. */
    @FunctionalInterface
    public interface Reading {
        long freeBytes() throws IOException;
    }

    public FreeSpace(Reading reading, PoolClock clock) {
        this(reading, clock, READ_TIMEOUT_MS);
    }

    FreeSpace(Reading reading, PoolClock clock, long readTimeoutMs) {
        this.reading = reading;
        this.clock = clock;
        this.readTimeoutMs = readTimeoutMs;
    }

    /** Returns the free space in bytes, or {@value #UNKNOWN} if it cannot be determined. */
    public long bytes() {
        long now = clock.nanoTime();
        boolean isStale = !hasReading || now - refreshedNs > TimeUnit.MILLISECONDS.toNanos(FRESH_MS);
        if (isStale && refreshing.compareAndSet(false, true)) {
            Thread thread = Threads.expendable("otedama-free-space", () -> refresh(now));
            try {
                thread.start();
            } catch (OutOfMemoryError e) { // No thread could be created; the next caller retries.
                refreshing.set(false);
            }
            Threads.join(thread, readTimeoutMs);
        }
        return bytes;
    }

    private void refresh(long nowNs) {
        try {
            bytes = reading.freeBytes();
        } catch (IOException | RuntimeException e) {
            bytes = UNKNOWN;
        } finally {
            refreshedNs = nowNs;
            hasReading = true;
            refreshing.set(false);
        }
    }

    public boolean isLow() {
        long free = bytes();
        return free >= 0 && free < LOW_BYTES;
    }

    /** Returns the degraded health of a component whose disk {@linkplain #isLow is low on space}. */
    public static ComponentHealth nearlyFull(String component, String detail) {
        return ComponentHealth.degraded(component, detail)
                .dueTo(HealthCode.DISK_NEARLY_FULL, "Free space or enlarge the disk. Never delete journal segments.");
    }

    /**
     * Returns the disk's health as a separate component.
     *
     * @param component the component's name
     */
    public ComponentHealth health(String component) {
        long free = bytes();
        if (free < 0) {
            return ComponentHealth.degraded(component, "free space is unknown")
                    .dueTo(
                            HealthCode.DISK_SPACE_UNKNOWN,
                            "Check that the data directory still exists and is readable.");
        }
        ComponentHealth health = free < LOW_BYTES
                ? nearlyFull(component, (free >> 20) + " MiB are free")
                : ComponentHealth.up(component, (free >> 20) + " MiB are free");
        return health.with("freeBytes", free);
    }
}
