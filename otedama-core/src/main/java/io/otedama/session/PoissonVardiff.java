package io.otedama.session;

import io.otedama.chain.Difficulty;
import io.otedama.chain.Target;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Changes a difficulty only when the number of shares cannot be chance. Shares of a steady miner are a Poisson process;
 * in a time in which e shares were expected, n came. The evidence that the rate is n/e and not 1 is the log-likelihood
 * ratio
 *
 * <pre>
 *   evidence(n, e) = n * ln(n / e) - (n - e)      [nats; 0 at n = e; equals e at n = 0]
 * </pre>
 *
 * <p>The rule, asked on every share and every few seconds, with the constants below:
 *
 * <pre>
 *   n = 0    d * SILENCE_FALL           once e >= EVIDENCE
 *   n &lt; e    d * max(n/e, MAX_FALL)     once evidence >= EVIDENCE and n/e &lt; 1/BAND
 *   n > e    d * min(n/e, MAX_RISE)     once evidence >= EVIDENCE and n/e > BAND and n >= RISE_SHARES
 *
 *   e > WINDOW                n and e are halved: a memory of WINDOW/2 to WINDOW expected shares
 *   silence >= LONG_SILENCE   n = 0, e = the silence: what came before it is void
 *   the share that ends it    n = 0, e = 0
 *   RISE_SHARES at 4 * n/e    n and e are theirs: what came before them is void
 *   any change                n = 0, e = 0
 * </pre>
 *
 * <p>The result is rounded down to a power of two. So a miner rises only at twice the wanted rate, and falls at two thirds of it:
 * after either step it is well inside these, and does not swing.
 *
 * <p>Why not the plain test |n - e| > 3 * sqrt(e): it takes the upper tail of a Poisson count for a normal one, raises by
 * noise while e is small, and needs a separate rule for silence. The likelihood ratio is the same test without the
 * approximation, and silence is its case n = 0. Three sigma would be 4.5 nats; 5 nats (3.16 sigma) are used because the
 * test is asked over and over, and because then a silent miner is sent at most one message per 5 intervals. The shares
 * required before a rise are what puts the new difficulty within a factor of two of the right one.
 *
 * <p>Why a memory of 150 shares: with 60 the band is left by chance too often; simulated at 2 s, 7 % of miners got more
 * than two messages in an hour, with 150 fewer than 1 %. A long memory alone would be late to see a miner that stops or
 * becomes ten times slower; that is what the long silence, which chance does not make, is for.
 *
 * <p>A session that had shares and fell silent is asleep rather than slow: after 4 halvings in a
 * row each further one takes twice as long as the one before. Without this, ten minutes of sleep make the difficulty so
 * low that the miner floods the pool when it wakes up. A session that never had a share goes on halving at full speed.
 *
 * <p>In the first {@link #SETTLING_NS} of a session the difficulty only rises. Stateless and shared by all threads.
 */
public final class PoissonVardiff implements VardiffPolicy {
    /** Log-likelihood ratio in nats above which a rate is not chance. */
    public static final double EVIDENCE = 5.0;

    /** Smallest factor worth a message. */
    public static final double BAND = 1.5;

    /** Largest factor of one rise. */
    public static final double MAX_RISE = 64;

    /** Smallest factor of one fall. */
    public static final double MAX_FALL = 1.0 / 16;

    /** Factor after silence. */
    public static final double SILENCE_FALL = 0.5;

    /** Shares that a rise is computed from, at least. At ten shares a second it is a flood after two seconds. */
    public static final int RISE_SHARES = 20;

    /** Expected shares after which the memory is halved. */
    public static final int WINDOW = 150;

    /** Intervals of silence that make the memory before it worthless: by chance once in e^13 = 442,000 shares. */
    public static final double LONG_SILENCE = 13;

    /** Halvings in a row at full speed for a session that had shares before. */
    public static final int FAST_HALVINGS = 4;

    /** Time from the start of a session in which its difficulty does not fall. */
    public static final long SETTLING_NS = 10_000_000_000L;

    /** More than this between two calls is a stopped process or a clock that stepped, and counts as this much. */
    public static final long MAX_GAP_NS = 30_000_000_000L;

    private static final long NS_PER_SECOND = 1_000_000_000;

    private final VardiffConfig config;

    public PoissonVardiff(VardiffConfig config) {
        this.config = config;
    }

    @Override
    public Difficulty startDifficulty() {
        return config.startDifficulty();
    }

    @Override
    public Difficulty difficultyFor(BigInteger hashesPerSecond, long multiplier) {
        BigInteger hashes = hashesPerSecond
                .multiply(BigInteger.valueOf(config.intervalNs()))
                .divide(BigInteger.valueOf(NS_PER_SECOND));
        return Difficulty.powerOfTwoFor(Target.ofExpectedHashes(hashes), multiplier);
    }

    @Override
    public Vardiff open(long nowNs) {
        return new PoissonCounts(config.intervalNs(), nowNs);
    }

    /** The counts of one session, tested by the rule above. One event loop. */
    private static final class PoissonCounts implements Vardiff {
        /** Far below a count's noise, far above what is cut off a small power of two: twice such a power is the next one. */
        private static final double CUT_DIGITS = 1 + 1e-12;

        /** Caps the exponent of the silence back-off; 5 * 2^30 intervals are decades. */
        private static final int MAX_BACKOFF = 30;

        /** So many times faster than before, {@link PoissonVardiff#RISE_SHARES} shares come by chance once in three million times. */
        private static final double SURGE = 4;

        private static final double STAY = 1.0;

        private final double intervalNs;
        private long lastNs;

        /** Time since the session began, up to the end of settling. */
        private long ageNs;

        /** Time in the memory; with {@link #shares} halved together. Exactly the silence while shares is 0. */
        private double elapsedNs;

        /** Shares in the memory; 0 only when none came since the last change or the last long silence. */
        private double shares;

        /** Time since the last share or change. */
        private double silenceNs;

        /** The latest shares, up to {@link PoissonVardiff#RISE_SHARES}, and the time that they took. */
        private int latestShares;

        private double latestNs;

        private boolean everHadShare;
        private int halvingsInARow;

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
                // it woke up: counting starts with this share, which ends a time that says nothing about the next
                shares = 0;
                elapsedNs = 0;
            } else {
                if (!everHadShare) { // the silences before count too: at twice this difficulty half, and so on
                    elapsedNs += EVIDENCE * (1 - Math.scalb(1.0, -halvingsInARow)) * intervalNs;
                }
                shares += 1;
                countLatest();
            }
            silenceNs = 0;
            everHadShare = true;
            halvingsInARow = 0;
        }

        /** A long memory alone would be late to see a miner that has become much faster. */
        private void countLatest() {
            if (++latestShares == RISE_SHARES) {
                if (latestShares * elapsedNs > SURGE * shares * latestNs) {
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
            return ratio == STAY ? null : proposal(current, ratio);
        }

        @Override
        public void onChanged(long nowNs) {
            advance(nowNs);
            if (isSilent() && halvingsInARow < MAX_BACKOFF) {
                halvingsInARow++;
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
            long passedNs = Math.min(Math.max(nowNs - lastNs, 0), MAX_GAP_NS);
            lastNs = nowNs;
            elapsedNs += passedNs;
            silenceNs += passedNs;
            latestNs += passedNs;
            ageNs = Math.min(ageNs + passedNs, SETTLING_NS);
            if (shares > 0 && isLongSilence()) {
                shares = 0;
                elapsedNs = silenceNs;
            } else if (shares > 0 && elapsedNs > WINDOW * intervalNs) {
                shares /= 2;
                elapsedNs /= 2;
            }
        }

        /** The factor by which the difficulty should change; {@link #STAY} for none. */
        private double ratio() {
            if (shares == 0) {
                return isSilent() ? fall(SILENCE_FALL) : STAY;
            }
            double expected = Math.max(elapsedNs, 1) / intervalNs;
            double rate = shares / expected;
            if (shares * Math.log(rate) - (shares - expected) < EVIDENCE) {
                return STAY;
            }
            if (rate > BAND) {
                boolean enough = shares >= RISE_SHARES;
                return enough ? Math.min(rate, MAX_RISE) : STAY;
            }
            return rate < 1 / BAND ? fall(Math.max(rate, MAX_FALL)) : STAY;
        }

        private double fall(double ratio) {
            return ageNs < SETTLING_NS ? STAY : ratio;
        }

        private boolean isLongSilence() {
            return silenceNs >= LONG_SILENCE * intervalNs;
        }

        private boolean isSilent() {
            int slowHalvings = everHadShare ? Math.max(0, halvingsInARow - FAST_HALVINGS + 1) : 0;
            double wait = EVIDENCE * (1L << slowHalvings);
            return shares == 0 && elapsedNs >= wait * intervalNs;
        }

        /** Computed anew only when it reaches another power of two: a miner between two powers is asked about at every share. */
        private @Nullable Difficulty proposal(Difficulty current, double ratio) {
            boolean known = Objects.equals(current, proposedFrom);
            if (!known) {
                proposedFrom = current;
                currentValue = current.toBigDecimal().doubleValue();
            }
            double fitting = currentValue * ratio * CUT_DIGITS;
            if (!known || Math.getExponent(fitting) != proposedExponent) {
                proposedExponent = Math.getExponent(fitting);
                proposedTo = Difficulty.of(new BigDecimal(fitting)).toPowerOfTwo();
            }
            Difficulty power = Objects.requireNonNull(proposedTo);
            int change = power.compareTo(current);
            return (ratio > STAY ? change > 0 : change < 0) ? power : null;
        }
    }
}
