package io.otedama.storage.journal;

import io.otedama.internal.Log;
import io.otedama.spi.PoolClock;
import java.io.IOException;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the disk failure that currently makes the journal reject appends, and when to retry. Guarded by the journal's
 * lock.
 */
final class DiskFailure {
    /** The delay between attempts to create a new segment. */
    static final long RETRY_NANOS = 500_000_000;

    private static final Log LOG = Log.of(DiskFailure.class);

    private final JournalDisk disk;
    private final PoolClock clock;
    private long retryAtNanos;
    private volatile @Nullable String message;

    DiskFailure(JournalDisk disk, PoolClock clock) {
        this.disk = disk;
        this.clock = clock;
    }

    /** Returns a description of the current failure, or null if there is none. Thread-safe. */
    @Nullable
    String message() {
        return message;
    }

    boolean canRetry() {
        return message == null || clock.nanoTime() - retryAtNanos >= 0;
    }

    /** Records that a segment could not be created, and schedules the next attempt. */
    void recordFailure(IOException cause) {
        String description = describe(cause);
        if (message == null) {
            LOG.error("{}", description);
        }
        message = description;
        retryAtNanos = clock.nanoTime() + RETRY_NANOS;
    }

    void clear() {
        if (message != null) {
            message = null;
            LOG.info("Journal {} is writable again", disk.describe(""));
        }
    }

    private String describe(IOException cause) {
        String reason = String.valueOf(cause.getMessage());
        if (cause instanceof NioDisk.OtherDirectoryException) {
            return reason;
        }
        String lower = reason.toLowerCase(Locale.ROOT);
        if (lower.contains("no space left") || lower.contains("quota exceeded") || lower.contains("not enough space")) {
            return "journal disk full: " + describeFreeSpace() + " free space in " + disk.describe("")
                    + "; the pool resumes automatically once space is freed";
        }
        return "journal disk failed: " + reason + " in " + disk.describe("")
                + "; the pool resumes automatically once the disk is writable";
    }

    private String describeFreeSpace() {
        try {
            return (disk.freeBytes() >> 20) + " MiB";
        } catch (IOException e) {
            return "unknown";
        }
    }
}
