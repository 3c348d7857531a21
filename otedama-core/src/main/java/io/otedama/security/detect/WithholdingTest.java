package io.otedama.security.detect;

import io.otedama.annotation.Internal;
import java.util.Arrays;

/**
 * A sequential statistical test for block withholding, in which a miner submits shares but discards the blocks. The
 * attack lowers everyone's earnings and shows only as missing blocks (Rosenfeld, "Analysis of Bitcoin Pooled Mining
 * Reward Systems", 2011, section 6.2).
 *
 * <p>A credited share of difficulty d is a block with probability {@code p = d / D}, where D is the network difficulty.
 * If the miner withholds the fraction w of its blocks, the probability is only {@code (1 - w) * p}. For each tested w
 * (an alternative), the test keeps a log-likelihood ratio, to which every batch of shares adds {@code w * sum(p) + ln(1
 * - w) * blocks found}. When a ratio falls to its lower bound, it restarts at 0. When it reaches the bound {@code
 * upper}, it raises an alarm and also restarts at 0.
 *
 * <p>The increments are those of Poisson counts, since p is tiny. They also hold for large p: exp(ratio) of an honest
 * share has the mean (1 - p w) exp(p w) &lt;= 1, because 1 - y &lt;= exp(-y). So exp(ratio) is a supermartingale under
 * honest mining, for any difficulties and any batching of the sums.
 *
 * <p><b>False alarms.</b> A restart raises exp(ratio) to 1, by less than 1, and requires a block, of which there are
 * sum(p) on average. With m alternatives, the sum of their exp(ratio) starts at m, is at least exp(upper) + m - 1 at an
 * alarm, and grows by at most m per expected block. Hence, with Λ = expected blocks,
 *
 * <pre>
 *   P(false alarm before Λ) &lt;= Λ * m / (exp(upper) - 1) = Λ / a         and        E[Λ at the first one] &gt;= a
 *   when upper = ln(1 + m * a), which is {@link SprtBounds#page}
 * </pre>
 *
 * <p>For the single alternative w = 1 under continuous observation, the second bound is exact: the longest allowed gap
 * is upper, and the mean time to the first such gap in a Poisson process of rate 1 is exp(upper) - 1.
 *
 * <p><b>Many workers.</b> The Λ of all workers add up to the pool's, so the bound for all workers together equals that
 * for one worker with the pool's work, and no multiple-testing correction is needed. Testing accounts as well doubles
 * the rate.
 *
 * <p><b>Detection.</b> If the true withheld fraction is v, the ratio for w grows by w + (1 - v) ln(1 - w) per expected
 * block. For v = w = 1, the alarm comes after exactly upper expected blocks without a find; for v = w = 0.5, after
 * about upper / 0.153. An attacker who spreads over many accounts or withholds little is indistinguishable from bad
 * luck.
 *
 * <p>The state is one double per alternative. Not thread-safe.
 */
@Internal
public final class WithholdingTest {
    /** Returned by {@link #observe} when no alternative has reached the upper bound. */
    public static final int NONE = -1;

    private final double[] withheld;
    private final SprtBounds bounds;
    private final double[] ratio;
    private double expected;
    private long found;

    /**
     * Creates a test with one alternative hypothesis per fraction.
     *
     * @param withheld the withheld fractions of blocks to test for, each above 0 and at most 1
     */
    public WithholdingTest(SprtBounds bounds, double... withheld) {
        for (double fraction : withheld) {
            if (!(fraction > 0 && fraction <= 1)) {
                throw new IllegalArgumentException(
                        "each withheld fraction must be above 0 and at most 1, found " + fraction);
            }
        }
        this.bounds = bounds;
        this.withheld = withheld.clone();
        this.ratio = new double[withheld.length];
    }

    private WithholdingTest(WithholdingTest model) {
        this.bounds = model.bounds;
        this.withheld = model.withheld;
        this.ratio = new double[withheld.length];
    }

    /** Returns a new test that shares this one's parameters, because every worker and account has one. */
    WithholdingTest another() {
        return new WithholdingTest(this);
    }

    /**
     * Adds the shares credited since the last call.
     *
     * @param expectedBlocks the sum of d / D over the credited shares
     * @param blocks how many of them were blocks
     * @return the index of the alternative that is furthest above the upper bound, in which case all ratios are reset,
     *     or {@link #NONE} if none has reached it
     */
    public int observe(double expectedBlocks, long blocks) {
        expected += expectedBlocks;
        found += blocks;
        int triggered = NONE;
        for (int i = 0; i < ratio.length; i++) {
            double blockTerm = blocks == 0 ? 0 : blocks * Math.log1p(-withheld[i]); // minus infinity for w = 1
            double sum = ratio[i] + expectedBlocks * withheld[i] + blockTerm;
            ratio[i] = sum <= bounds.lower() ? 0 : sum;
            if (ratio[i] >= bounds.upper() && (triggered == NONE || ratio[i] > ratio[triggered])) {
                triggered = i;
            }
        }
        if (triggered != NONE) {
            Arrays.fill(ratio, 0);
        }
        return triggered;
    }

    /** Observes the gaps of a {@link BlockHistory}. Only the last can raise an alarm, because the others have had theirs. */
    int recall(double[] gaps) {
        for (int i = 0; i < gaps.length - 1; i++) {
            observe(gaps[i], 0);
            observe(0, 1);
        }
        return observe(gaps[gaps.length - 1], 0);
    }

    /** Returns the withheld fraction that an alternative hypothesis assumes. */
    public double withheld(int alternative) {
        return withheld[alternative];
    }

    /** Returns the current log-likelihood ratio of an alternative, in nats. */
    public double ratio(int alternative) {
        return ratio[alternative];
    }

    /** Returns the total number of blocks expected since the test was created. */
    public double expectedBlocks() {
        return expected;
    }

    /** Returns the total number of blocks found since the test was created. */
    public long foundBlocks() {
        return found;
    }
}
