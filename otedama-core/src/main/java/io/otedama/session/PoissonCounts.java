package io.otedama.session;

import static io.otedama.session.PoissonVardiff.BAND;
import static io.otedama.session.PoissonVardiff.EVIDENCE;
import static io.otedama.session.PoissonVardiff.FAST_HALVINGS;
import static io.otedama.session.PoissonVardiff.LONG_SILENCE;
import static io.otedama.session.PoissonVardiff.MAX_FALL;
import static io.otedama.session.PoissonVardiff.MAX_GAP_NS;
import static io.otedama.session.PoissonVardiff.MAX_RISE;
import static io.otedama.session.PoissonVardiff.RISE_SHARES;
import static io.otedama.session.PoissonVardiff.SETTLING_NS;
import static io.otedama.session.PoissonVardiff.SILENCE_FALL;
import static io.otedama.session.PoissonVardiff.WINDOW;

import io.otedama.chain.Difficulty;
import java.math.BigDecimal;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The share statistics of one session, tested by the rules of {@link PoissonVardiff}. Confined to its event loop. */
final class PoissonCounts implements Vardiff {
    /**
     * Compensates for the digits truncated from a small power of two, so that doubling it reaches the next power. It is
     * far below the statistical noise of a share count.
     */
    private static final double TRUNCATION_ALLOWANCE = 1 + 1e-12;

    /** Caps the exponent of the silence back-off; 5 * 2^30 intervals are decades. */
    private static final int MAX_BACKOFF = 30;

    /**
     * The factor by which the latest shares must beat the measured rate to count as a surge. For
     * {@link PoissonVardiff#RISE_SHARES} shares, this happens by chance once in three million times.
     */
    private static final double SURGE_FACTOR = 4;

    private static final double NO_CHANGE = 1.0;

    private final double intervalNs;
    private long lastNs;

    /** The session's age, capped at the settling time. */
    private long ageNs;

    /**
     * The time covered by the window, which is halved together with {@link #shares}. While that is 0, it equals the
     * length of the silence.
     */
    private double elapsedNs;

    /**
     * The number of shares in the window; 0 only if none has arrived since the last difficulty change or long silence.
     */
    private double shares;

    /** The time since the last share or difficulty change. */
    private double silenceNs;

    /**
     * The number of latest shares, up to {@link PoissonVardiff#RISE_SHARES}. {@code latestNs} is the time that they
     * took.
     */
    private int latestShares;

    private double latestNs;

    private boolean everHadShare;
    private int consecutiveHalvings;

    private double currentValue;
    private int proposedExponent;
    private @Nullable Difficulty proposedFrom;
    private @Nullable Difficulty proposedTo;

    PoissonCounts(long intervalNs, long nowNs) {
        this.intervalNs = intervalNs;
        this.lastNs = nowNs;
    }

    @Override
    public void onShare(long nowNs) {
        advance(nowNs);
        if (isLongSilence()) {
            // The miner has resumed. The pause does not predict its rate, so counting restarts at this share.
            shares = 0;
            elapsedNs = 0;
        } else {
            if (!everHadShare) { // Earlier silences count too: the one at twice this difficulty by half, and so on.
                elapsedNs += EVIDENCE * (1 - Math.scalb(1.0, -consecutiveHalvings)) * intervalNs;
            }
            shares += 1;
            detectSurge();
        }
        silenceNs = 0;
        everHadShare = true;
        consecutiveHalvings = 0;
    }

    /**
     * Counts a share towards surge detection, because the long window alone would be slow to notice a much faster
     * miner.
     */
    private void detectSurge() {
        if (++latestShares == RISE_SHARES) {
            if (latestShares * elapsedNs > SURGE_FACTOR * shares * latestNs) {
                shares = latestShares;
                elapsedNs = latestNs;
            }
            latestShares = 0;
            latestNs = 0;
        }
    }

    @Override
    public @Nullable Difficulty propose(Difficulty current, long nowNs) {
        advance(nowNs);
        double ratio = ratio();
        return ratio == NO_CHANGE ? null : proposal(current, ratio);
    }

    @Override
    public void onChanged(long nowNs) {
        advance(nowNs);
        if (isSilent() && consecutiveHalvings < MAX_BACKOFF) {
            consecutiveHalvings++;
        }
        shares = 0;
        elapsedNs = 0;
        silenceNs = 0;
        latestShares = 0;
        latestNs = 0;
        proposedFrom = null;
        proposedTo = null;
    }

    private void advance(long nowNs) {
        long deltaNs = Math.min(Math.max(nowNs - lastNs, 0), MAX_GAP_NS);
        lastNs = nowNs;
        elapsedNs += deltaNs;
        silenceNs += deltaNs;
        latestNs += deltaNs;
        ageNs = Math.min(ageNs + deltaNs, SETTLING_NS);
        if (shares > 0 && isLongSilence()) {
            shares = 0;
            elapsedNs = silenceNs;
        } else if (shares > 0 && elapsedNs > WINDOW * intervalNs) {
            shares /= 2;
            elapsedNs /= 2;
        }
    }

    /** Returns the factor by which the difficulty should change, or {@link #NO_CHANGE} for no change. */
    private double ratio() {
        if (shares == 0) {
            return isSilent() ? fallIfSettled(SILENCE_FALL) : NO_CHANGE;
        }
        double expected = Math.max(elapsedNs, 1) / intervalNs;
        double rate = shares / expected;
        if (shares * Math.log(rate) - (shares - expected) < EVIDENCE) {
            return NO_CHANGE;
        }
        if (rate > BAND) {
            boolean enough = shares >= RISE_SHARES;
            return enough ? Math.min(rate, MAX_RISE) : NO_CHANGE;
        }
        return rate < 1 / BAND ? fallIfSettled(Math.max(rate, MAX_FALL)) : NO_CHANGE;
    }

    private double fallIfSettled(double ratio) {
        return ageNs < SETTLING_NS ? NO_CHANGE : ratio;
    }

    private boolean isLongSilence() {
        return silenceNs >= LONG_SILENCE * intervalNs;
    }

    private boolean isSilent() {
        int slowHalvings = everHadShare ? Math.max(0, consecutiveHalvings - FAST_HALVINGS + 1) : 0;
        double waitIntervals = EVIDENCE * (1L << slowHalvings);
        return shares == 0 && elapsedNs >= waitIntervals * intervalNs;
    }

    /**
     * Returns the power of two to move to, or null to stay. The result is cached until it reaches another power of two,
     * because a miner between two powers is evaluated on every share.
     */
    private @Nullable Difficulty proposal(Difficulty current, double ratio) {
        boolean cached = Objects.equals(current, proposedFrom);
        if (!cached) {
            proposedFrom = current;
            currentValue = current.toBigDecimal().doubleValue();
        }
        double ideal = currentValue * ratio * TRUNCATION_ALLOWANCE;
        if (!cached || Math.getExponent(ideal) != proposedExponent) {
            proposedExponent = Math.getExponent(ideal);
            proposedTo = Difficulty.of(new BigDecimal(ideal)).toPowerOfTwo();
        }
        Difficulty power = Objects.requireNonNull(proposedTo);
        int change = power.compareTo(current);
        return (ratio > NO_CHANGE ? change > 0 : change < 0) ? power : null;
    }
}
