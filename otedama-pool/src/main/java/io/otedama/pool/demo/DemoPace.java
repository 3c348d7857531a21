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
    private static final int BLOCKS = 4;

    /** The speed ratio above which miners are throttled. Chance alone occasionally produces up to this ratio. */
    private static final double TOO_FAST = 2;

    private static final double SLOWEST = 1_000;

    private final MiningGate gate;
    private final long lookNs;
    private final LongSupplier clock;
    private long sinceNs;
    private int height = -1;

    /** @param clock a monotonic clock in nanoseconds */
    DemoPace(MiningGate gate, long millisPerBlock, LongSupplier clock) {
        this.gate = gate;
        this.lookNs = TimeUnit.MILLISECONDS.toNanos(BLOCKS * millisPerBlock);
        this.clock = clock;
    }

    /** Adjusts the throttle to the observed block rate. Call periodically with the chain's height. */
    void look(int now) {
        long nowNs = clock.getAsLong();
        if (height < 0) {
            height = now;
            sinceNs = nowNs;
            return;
        }
        double speed = (double) (now - height) / BLOCKS * lookNs / Math.max(1, nowNs - sinceNs);
        // This many blocks are conclusive before the window ends.
        boolean early = now - height >= 2 * TOO_FAST * BLOCKS;
        if (nowNs - sinceNs < lookNs && !early) {
            return;
        }
        double slowness = gate.slowness();
        if (speed > TOO_FAST || (speed < 1 / TOO_FAST && slowness > 1)) {
            gate.slow(Math.min(SLOWEST, Math.max(1, slowness * Math.max(1 / TOO_FAST, speed))));
        }
        height = now;
        sinceNs = nowNs;
    }
}
