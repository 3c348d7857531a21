package io.otedama.pool.backup;

import io.otedama.spi.PoolClock;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Limits how often something may fail: {@link #BURST} times in quick succession, and then once per {@link #PAUSE}. Each
 * attempt is charged in advance and refunded if it succeeds, so neither concurrent callers nor successes between the failures
 * raise that rate. An attempt waits instead of being rejected. That also slows its caller's other requests, and the first
 * attempt after an outage succeeds. Thread-safe.
 */
final class FailureBudget {
    /** More than the requests that a restore makes at once, so that a healthy target never causes a wait. */
    static final int BURST = 10;

    /** Half of what an operator's request waits for the backup. */
    static final Duration PAUSE = Duration.ofSeconds(5);

    /** Nothing signals that a simulated clock has jumped. */
    private static final long CLOCK_POLL_NS = 100_000_000;

    private final PoolClock clock;
    private long repaidAtNs;
    private int inProgress;
    private boolean isClosed;

    FailureBudget(PoolClock clock) {
        this.clock = clock;
        this.repaidAtNs = clock.nanoTime();
    }

    /** Waits until another failure is affordable. The caller must then call {@link #end}. */
    synchronized void begin() throws InterruptedException {
        while (!isClosed && debtNs() > (BURST - 1 - inProgress) * PAUSE.toNanos()) {
            TimeUnit.NANOSECONDS.timedWait(this, CLOCK_POLL_NS);
        }
        inProgress++;
    }

    synchronized void end(boolean hasFailed) {
        inProgress--;
        if (hasFailed) {
            repaidAtNs = clock.nanoTime() + debtNs() + PAUSE.toNanos();
        }
        notifyAll();
    }

    /** Ends all waiting, for good. */
    synchronized void close() {
        isClosed = true;
        notifyAll();
    }

    private long debtNs() {
        return Math.max(0, repaidAtNs - clock.nanoTime());
    }
}
