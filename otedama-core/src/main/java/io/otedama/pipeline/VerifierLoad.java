package io.otedama.pipeline;

import io.otedama.health.HealthCode;
import io.otedama.internal.Log;
import io.otedama.spi.ComponentHealth;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntSupplier;

/**
 * Measures the demand on the threads that verify expensive shares, and limits every session's share rate when they
 * cannot keep up. Thread-safe; it allocates only when the limit begins or ends.
 *
 * <p>Under overload each session gets an equal part of the verifiers' time, expressed as a minimum interval between its
 * shares. A session that is faster raises its difficulty, which costs it no credit; the others are unaffected. While
 * there is spare capacity the interval shrinks every minute, and the limit ends once it restricts no session.
 */
final class VerifierLoad {
    private static final Log LOG = Log.of(VerifierLoad.class);

    /** Long enough that random bursts at 70 % utilization do not look like overload, even at 25 hashes a second. */
    static final long WINDOW_NS = TimeUnit.SECONDS.toNanos(10);

    /** Long enough for all sessions to have received a job with the previous step's difficulty. */
    private static final long RELAX_NS = TimeUnit.MINUTES.toNanos(1);

    static final long REPORT_REJECTIONS_NS = TimeUnit.MINUTES.toNanos(5);
    static final long MAX_INTERVAL_NS = TimeUnit.MINUTES.toNanos(10);

    /** A hash that took longer than this is assumed to have been interrupted by a suspended process or a clock step. */
    private static final long MAX_HASH_NS = TimeUnit.SECONDS.toNanos(1);

    private static final double SATURATED = 0.95;
    private static final double TARGET_UTILIZATION = 0.8;
    private static final double RELAX_BELOW = 0.7;
    private static final double MAX_RELAXATION = 0.5;
    private static final int HASH_TIME_SMOOTHING = 16;

    private static final String REMEDY = "Raise difficulty.interval and any low fixed difficulty, or give the pool more"
            + " CPU cores and raise pipeline.validators.";

    private final int threads;
    private final IntSupplier sessions;

    /** The time that verifying all shares so far took, or would have taken for rejected ones. */
    private final AtomicLong demandNs = new AtomicLong();

    private final AtomicLong rejected = new AtomicLong();

    /** A moving average. Threads may overwrite each other's samples, which does not bias it. */
    private volatile long hashNs;

    private volatile long minIntervalNs;
    private volatile boolean limitedSession;
    private volatile long overloadedUntilNs;
    private volatile long rejectionsUntilNs;
    private final Period window;
    private final Period relaxation;

    /** A period over which utilization is measured. */
    private final class Period {
        private volatile long startNs;
        private long startDemandNs;

        Period(long nowNs) {
            startNs = nowNs;
        }

        /** Returns the utilization since the start, and starts the next period. */
        double restart(long nowNs) {
            long demand = demandNs.get();
            double utilization = (double) (demand - startDemandNs) / threads / Math.max(1, nowNs - startNs);
            startDemandNs = demand;
            startNs = nowNs;
            return utilization;
        }
    }

    VerifierLoad(int threads, IntSupplier sessions, long nowNs) {
        this.threads = threads;
        this.sessions = sessions;
        this.window = new Period(nowNs);
        this.relaxation = new Period(nowNs);
        this.overloadedUntilNs = nowNs;
        this.rejectionsUntilNs = nowNs;
    }

    /** Records that one thread has verified this many shares between the two times. */
    void onVerified(int shares, long startNs, long nowNs) {
        long perShareNs = Math.min(MAX_HASH_NS, Math.max(0, nowNs - startNs) / shares);
        long average = hashNs;
        hashNs = average == 0 ? perShareNs : average + (perShareNs - average) / HASH_TIME_SMOOTHING;
        demandNs.addAndGet(perShareNs * shares);
        advance(nowNs);
    }

    /**
     * Records a share that was rejected without being verified.
     *
     * @param isDemand false if it may be forged, so that a flood of forgeries raises no other session's difficulty
     */
    void onRejected(boolean isDemand, long nowNs) {
        rejected.incrementAndGet();
        rejectionsUntilNs = nowNs + REPORT_REJECTIONS_NS;
        if (isDemand) {
            demandNs.addAndGet(hashNs);
        }
    }

    /** Imposes the limit, or renews it. Call it when a queue fills before the utilization shows the overload. */
    synchronized void onOverload(long nowNs) {
        double fairShareIntervalNs = (double) sessions.getAsInt() * hashNs / threads / TARGET_UTILIZATION;
        long previousIntervalNs = minIntervalNs;
        minIntervalNs = Math.max(previousIntervalNs, Math.min((long) fairShareIntervalNs, MAX_INTERVAL_NS));
        overloadedUntilNs = nowNs + 2 * WINDOW_NS;
        relaxation.restart(nowNs);
        if (previousIntervalNs == 0 && minIntervalNs > 0) {
            LOG.warn("Share verification is overloaded: {}. {}", describeLimit(), REMEDY);
        }
    }

    private void advance(long nowNs) {
        if (nowNs - window.startNs >= WINDOW_NS) {
            endWindow(nowNs);
        }
    }

    private synchronized void endWindow(long nowNs) {
        if (nowNs - window.startNs < WINDOW_NS) {
            return; // Another thread has already ended the window.
        }
        if (window.restart(nowNs) >= SATURATED) {
            onOverload(nowNs);
        } else if (minIntervalNs > 0 && nowNs - relaxation.startNs >= RELAX_NS) {
            relax(relaxation.restart(nowNs));
        }
    }

    private void relax(double utilization) {
        if (!limitedSession) {
            minIntervalNs = 0;
            LOG.info("Share verification keeps up again; share rates are no longer limited");
        } else if (utilization < RELAX_BELOW) {
            minIntervalNs = (long) (minIntervalNs * Math.max(MAX_RELAXATION, utilization / TARGET_UTILIZATION));
        }
        limitedSession = false;
    }

    long minShareIntervalNs(long nowNs) {
        advance(nowNs);
        return minIntervalNs;
    }

    void onSessionLimited() {
        limitedSession = true;
    }

    boolean isOverloaded(long nowNs) {
        return overloadedUntilNs - nowNs > 0;
    }

    /** Returns the problem while share rates are limited, or shares were recently rejected; otherwise empty. */
    Optional<ComponentHealth> problem(String component, long nowNs) {
        String limit = minShareIntervalNs(nowNs) > 0 ? describeLimit() : "";
        String loss = rejectionsUntilNs - nowNs > 0
                ? rejected.get() + " shares were rejected unverified since the start"
                : "";
        if (limit.isEmpty() && loss.isEmpty()) {
            return Optional.empty();
        }
        String detail = limit.isEmpty() || loss.isEmpty() ? limit + loss : limit + "; " + loss;
        return Optional.of(ComponentHealth.degraded(component, "share verification is overloaded: " + detail)
                .dueTo(HealthCode.VERIFICATION_OVERLOADED, REMEDY));
    }

    private String describeLimit() {
        return String.format(
                Locale.ROOT,
                "a share takes %.2f ms on one of %d threads, so difficulties are raised for miners that send more than"
                        + " one share in %.2f s",
                hashNs / 1e6,
                threads,
                minIntervalNs / 1e9);
    }
}
