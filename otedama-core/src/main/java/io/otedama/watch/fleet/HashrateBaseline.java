package io.otedama.watch.fleet;

import java.util.concurrent.TimeUnit;

/**
 * One worker's usual hashrate, and whether it has fallen below that, as when a hashboard fails. Not thread-safe.
 *
 * <p>This is a CUSUM test. It adds up by how many shares the worker lags behind 80% of its usual work, and starts over whenever it
 * has caught up. A healthy worker falls d shares behind with a probability below exp(-0.46 d). Shares enter the baseline only
 * when it has caught up, so a fault never becomes the usual hashrate.
 */
final class HashrateBaseline {
    /** Smaller changes are normal: firmware adjusts the clock to the temperature. */
    private static final double SLOW = 0.8;

    /** Higher than {@link #SLOW}, so that a worker near that limit does not flap. */
    private static final double RECOVERED = 0.9;

    /** Reached by chance less than once in 500 million tries. */
    private static final double MAX_LAG_SHARES = 44;

    private static final double RECOVERY_SHARES = 30;

    /** A pause costs at most this many shares, because a reboot is no drop. {@link ShareGaps} judges pauses. */
    private static final double MAX_PAUSE_SHARES = 10;

    /** The standard deviations by which good luck may have raised the baseline. */
    private static final double DEVIATIONS = 3;

    private static final double MIN_SHARES = 30;
    private static final double PRECISE_SHARES = 1_000;
    private static final double BASELINE_SHARES = 2_500;
    private static final long BASELINE_MS = TimeUnit.DAYS.toMillis(1);
    private static final long SETTLED_MS = TimeUnit.HOURS.toMillis(1);
    private static final long MIN_SLOW_MS = TimeUnit.MINUTES.toMillis(10);

    private final ShareWindow usual = new ShareWindow();

    /** The shares since the worker fell behind. */
    private final ShareWindow behind = new ShareWindow();

    /** The lag in shares; for a slow worker, its lead over the rate of recovery. */
    private double evidence;

    private long slowSinceMillis;

    /** The usual hashrate of an earlier run. It waits for a share, whose size gives it a weight. */
    private double recalledHashrate;

    private boolean isRecalled;

    void recall(double usualHashrate, long slowSince) {
        recalledHashrate = usualHashrate;
        isRecalled = usualHashrate > 0;
        slowSinceMillis = slowSince;
    }

    /**
     * @param pauseMs the part of {@code millis} in which scans saw no share
     * @param recentShareHashes the work of the worker's recent shares
     */
    void add(
            double millis,
            double pauseMs,
            double hashes,
            double squaredHashes,
            double recentShareHashes,
            long nowMillis) {
        if (recalledHashrate > 0) {
            double weight = BASELINE_SHARES * recentShareHashes;
            usual.add(1_000 * weight / recalledHashrate, weight, weight * recentShareHashes);
            recalledHashrate = 0;
        }
        double rate = usual.hashesPerMilli();
        if (usual.shares() < MIN_SHARES || rate == 0) {
            usual.add(millis, hashes, squaredHashes);
            return;
        }
        double share = Math.max(usual.shareHashes(), recentShareHashes);
        double countedMs = millis - Math.max(0, pauseMs - MAX_PAUSE_SHARES * share / rate);
        double expected = countedMs * rate * (1 - DEVIATIONS / Math.sqrt(usual.shares()));
        behind.add(countedMs, hashes, squaredHashes);
        if (isSlow()) {
            testRecovery((hashes - RECOVERED * expected) / share);
        } else {
            testDrop((SLOW * expected - hashes) / share, nowMillis);
        }
    }

    private void testDrop(double lagShares, long nowMillis) {
        evidence = Math.max(0, evidence + lagShares);
        if (evidence == 0) {
            behind.moveTo(usual);
            usual.fadeTo(BASELINE_SHARES, BASELINE_MS);
        } else if (evidence >= MAX_LAG_SHARES && behind.millis() >= MIN_SLOW_MS) {
            slowSinceMillis = nowMillis - (long) behind.millis();
            evidence = 0;
        }
    }

    private void testRecovery(double leadShares) {
        behind.fadeTo(PRECISE_SHARES, MIN_SLOW_MS);
        evidence = Math.max(0, evidence + leadShares);
        if (evidence >= RECOVERY_SHARES) {
            startOver();
        }
    }

    /** Makes the hashrate since the drop the usual one. */
    void accept() {
        recalledHashrate = 0;
        usual.clear();
        behind.moveTo(usual);
        startOver();
    }

    private void startOver() {
        behind.clear();
        evidence = 0;
        slowSinceMillis = 0;
    }

    boolean isSlow() {
        return slowSinceMillis > 0;
    }

    long slowSinceMillis() {
        return slowSinceMillis;
    }

    /** Returns 0 while there are too few shares to tell. */
    double usualHashrate() {
        return usual.shares() < MIN_SHARES ? recalledHashrate : 1_000 * usual.hashesPerMilli();
    }

    /** Returns the usual hashrate if a later run can rely on it; otherwise 0. */
    double hashrateToRecall() {
        boolean isSettled = usual.shares() >= PRECISE_SHARES && (usual.millis() >= SETTLED_MS || isRecalled);
        return isSlow() || isSettled ? usualHashrate() : recalledHashrate;
    }

    double slowHashrate() {
        return Math.min(1_000 * behind.hashesPerMilli(), SLOW * usualHashrate());
    }
}
