package io.otedama.security;

import io.otedama.annotation.Internal;
import io.otedama.spi.PoolClock;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** Rate-limits one kind of log line, so that a flood of bad connections cannot fill the disk. Thread-safe. */
@Internal
public final class LogLimiter {
    /** The maximum number of lines per period. */
    public static final int MAX_LINES = 10;

    /** The length of a period, in nanoseconds. */
    public static final long PERIOD_NS = 10_000_000_000L;

    private final PoolClock clock;
    private final AtomicLong periodStart;
    private final AtomicInteger lines = new AtomicInteger();

    public LogLimiter(PoolClock clock) {
        this.clock = clock;
        this.periodStart = new AtomicLong(clock.nanoTime());
    }

    /** Counts one line, and returns whether it may be logged. */
    public boolean tryLog() {
        long now = clock.nanoTime();
        long start = periodStart.get();
        if (now - start > PERIOD_NS && periodStart.compareAndSet(start, now)) {
            lines.set(0);
        }
        return lines.get() < MAX_LINES && lines.incrementAndGet() <= MAX_LINES;
    }

    /** Sanitises client input for a log line: printable ASCII only, at most 32 characters. */
    public static String clean(String text) {
        return RepeatLog.clean(text.substring(0, Math.min(text.length(), 32))).replace(' ', '?');
    }
}
