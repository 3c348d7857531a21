package io.otedama.pool.demo;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Throttles the demo's miners to keep the intended block interval. The difficulty is calibrated to the host's hashrate
 * only once, when the chain is created. If the host was busy at that time, or the data directory has since moved to a
 * faster host, unthrottled miners would find blocks much too fast and the chains of federated pools would keep
 * forking. Not thread-safe.
 */
final class DemoPace {
    /** The number of blocks expected per measurement window; fewer would make the estimate unreliable. */
    private static final int BLOCKS_PER_WINDOW = 4;

    /** The speed ratio above which miners are throttled. Chance alone occasionally produces up to this ratio. */
    private static final double MAX_SPEED_RATIO = 2;

    private static final double MAX_SLOWDOWN = 1_000;

    private final MiningGate gate;
    private final long windowNs;
    private final LongSupplier clock;
    private long windowStartNs;
    private int windowStartHeight = -1;

    /** @param clock a monotonic clock in nanoseconds */
    DemoPace(MiningGate gate, long millisPerBlock, LongSupplier clock) {
        this.gate = gate;
        this.windowNs = TimeUnit.MILLISECONDS.toNanos(BLOCKS_PER_WINDOW * millisPerBlock);
        this.clock = clock;
    }

    /** Adjusts the throttle to the observed block rate. Call periodically with the chain's height. */
    void update(int currentHeight) {
        long nowNs = clock.getAsLong();
        if (windowStartHeight < 0) {
            windowStartHeight = currentHeight;
            windowStartNs = nowNs;
            return;
        }
        double speed = (double) (currentHeight - windowStartHeight)
                / BLOCKS_PER_WINDOW
                * windowNs
                / Math.max(1, nowNs - windowStartNs);
        // This many blocks are conclusive before the window ends.
        boolean isFarAhead = currentHeight - windowStartHeight >= 2 * MAX_SPEED_RATIO * BLOCKS_PER_WINDOW;
        if (nowNs - windowStartNs < windowNs && !isFarAhead) {
            return;
        }
        double slowdown = gate.slowdown();
        if (speed > MAX_SPEED_RATIO || (speed < 1 / MAX_SPEED_RATIO && slowdown > 1)) {
            gate.setSlowdown(Math.min(MAX_SLOWDOWN, Math.max(1, slowdown * Math.max(1 / MAX_SPEED_RATIO, speed))));
        }
        windowStartHeight = currentHeight;
        windowStartNs = nowNs;
    }
}
