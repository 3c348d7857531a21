package io.otedama.history;

import java.util.concurrent.TimeUnit;

/**
 * Decides how often the query store's follower reads the journal and writes share totals. A transaction costs as much
 * as a thousand shares, and every one rewrites the same rows, so the totals are summed in memory in between.
 *
 * <p>Both intervals start short and grow during the first minute, when the operator is most likely to be watching for
 * the first shares. Not thread-safe.
 */
final class WriteSchedule {
    static final long MAX_POLL_MS = 500;
    static final long MAX_WRITE_INTERVAL_MS = 10_000;

    private static final long MIN_INTERVAL_MS = 100;
    private static final long RAMP_UP_MS = 60_000;

    private final long startNs;
    private long lastWriteNs;

    WriteSchedule(long nowNs) {
        this.startNs = nowNs;
        this.lastWriteNs = nowNs;
    }

    /** Returns how long to wait before reading the journal again. */
    long pollMillis(long nowNs) {
        return Math.min(MAX_POLL_MS, writeIntervalMillis(nowNs));
    }

    /** Returns how long it is until the share totals are due, but at least the poll interval. */
    long millisUntilTurn(long nowNs) {
        long sinceWriteMillis = TimeUnit.NANOSECONDS.toMillis(nowNs - lastWriteNs);
        return Math.max(pollMillis(nowNs), writeIntervalMillis(nowNs) - sinceWriteMillis);
    }

    /** Returns whether the share totals are due. If so, the next interval starts now. */
    boolean takeTurn(long nowNs) {
        boolean isDue = TimeUnit.NANOSECONDS.toMillis(nowNs - lastWriteNs) >= writeIntervalMillis(nowNs);
        if (isDue) {
            lastWriteNs = nowNs;
        }
        return isDue;
    }

    private long writeIntervalMillis(long nowNs) {
        long uptimeMillis = Math.min(RAMP_UP_MS, TimeUnit.NANOSECONDS.toMillis(nowNs - startNs));
        return Math.max(MIN_INTERVAL_MS, MAX_WRITE_INTERVAL_MS * uptimeMillis / RAMP_UP_MS);
    }
}
