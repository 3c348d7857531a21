package io.otedama.session;

import io.otedama.chain.Difficulty;
import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/**
 * The highest difficulty at which the {@link ProxiedWorkers} of a session average two shares a minute each. A proxy
 * forwards only shares that meet the session's target, so at vardiff's usual rate a farm's workers would look offline.
 *
 * <p>It is a ceiling rather than a shorter vardiff interval, because at an interval of milliseconds a policy would take
 * every network delay for a loss of hashrate. It also holds for any policy, and for the hashrates that a proxy keeps
 * reporting. Confined to the session's event loop; it allocates only when the ceiling changes.
 */
final class ProxyCeiling {
    private static final double SECOND_NS = 1e9;
    private static final double WORKER_INTERVAL_NS = 30 * SECOND_NS;

    /** Rounding to a power of two yields up to twice the wanted rate. The rest keeps chance from moving the ceiling. */
    private static final double RISE_THRESHOLD = 3;

    /** The part of the rate limit to aim at, which leaves room above {@link #RISE_THRESHOLD}. */
    private static final double RATE_LIMIT_FRACTION = 0.25;

    // The estimate is used once it covers both minimums, and its weight is halved once it covers both windows.
    private static final int MIN_SHARES = 8;
    private static final double MIN_NS = 5 * SECOND_NS;
    private static final int WINDOW_SHARES = 128;
    private static final double WINDOW_NS = 120 * SECOND_NS;

    // A recent sample that is this many times faster replaces the estimate, as when a farm is switched on.
    private static final double SURGE_FACTOR = 3;
    private static final int SURGE_SHARES = 32;

    private Sample window = new Sample();
    private Sample recent = new Sample();
    private long lastShareNs;
    private double intervalNs = Double.POSITIVE_INFINITY;

    private @Nullable Difficulty ceiling;
    private double ceilingValue;

    ProxyCeiling(long nowNs) {
        lastShareNs = nowNs;
    }

    /** Returns the current ceiling, a power of two, or null if there is none. */
    @Nullable
    Difficulty difficulty() {
        return ceiling;
    }

    /** Sets the number of workers and the session's rate limit. If either is 0, there is no ceiling. */
    void aimAt(int workers, double maxSharesPerSecond) {
        intervalNs = Math.max(WORKER_INTERVAL_NS / workers, SECOND_NS / (maxSharesPerSecond * RATE_LIMIT_FRACTION));
        if (Double.isInfinite(intervalNs)) {
            ceiling = null;
            ceilingValue = 0;
        }
    }

    /** Counts a valid share of any difficulty, and returns whether the ceiling has changed. */
    boolean onShare(Difficulty difficulty, long nowNs) {
        // A longer gap is a pause, which does not predict the hashrate after it.
        double gapNs = Math.min((double) Math.max(nowNs - lastShareNs, 0), WORKER_INTERVAL_NS);
        lastShareNs = nowNs;
        measure(OverloadFloor.valueOf(difficulty), gapNs);
        if (Double.isInfinite(intervalNs) || !window.covers(MIN_SHARES, MIN_NS)) {
            return false;
        }
        double ideal = window.rate() * intervalNs;
        if (ideal >= ceilingValue && ideal <= ceilingValue * RISE_THRESHOLD) {
            return false;
        }
        ceilingValue = Math.scalb(1.0, Math.getExponent(ideal));
        ceiling = Difficulty.of(new BigDecimal(ceilingValue));
        return true;
    }

    private void measure(double work, double gapNs) {
        window.add(work, gapNs);
        recent.add(work, gapNs);
        if (recent.covers(SURGE_SHARES, MIN_NS)) {
            if (recent.rate() > SURGE_FACTOR * window.rate()) {
                Sample outdated = window;
                window = recent;
                recent = outdated;
            }
            recent.scale(0);
        }
        if (window.covers(WINDOW_SHARES, WINDOW_NS)) {
            window.scale(0.5);
        }
    }

    private static final class Sample {
        private double shares;
        private double work;
        private double elapsedNs;

        void add(double shareWork, double gapNs) {
            shares++;
            work += shareWork;
            elapsedNs += gapNs;
        }

        boolean covers(int minShares, double minNs) {
            return shares >= minShares && elapsedNs >= minNs;
        }

        double rate() {
            return work / elapsedNs;
        }

        void scale(double weight) {
            shares *= weight;
            work *= weight;
            elapsedNs *= weight;
        }
    }
}
