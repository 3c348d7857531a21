package io.otedama.security.detect;

import io.otedama.annotation.Internal;

/**
 * A tail bound for Poisson counts, which measures how significant an excess is. For X Poisson with mean m, and n &gt;
 * m, the Chernoff bound is
 *
 * <pre>
 *   P(X &gt;= n) &lt;= exp(-e),   e = n * ln(n / m) - n + m
 * </pre>
 *
 * <p>See Mitzenmacher and Upfal, "Probability and Computing", theorem 5.4. The detectors call e, in nats, the evidence:
 * 20 means a probability below 2.1e-9.
 *
 * <p>The bound also holds for exponentially decayed counts. Let S be the sum of exp(-age / T) over Poisson events of
 * rate r. Then
 *
 * <pre>
 *   ln E exp(k S) = r T * integral over u from 0 to 1 of (exp(k u) - 1) / u  &lt;=  r T * (exp(k) - 1)
 * </pre>
 *
 * <p>because (exp(k u) - 1) / u grows with u. The right side is that of a Poisson count with mean r T, which is all
 * that the Chernoff bound uses.
 */
@Internal
public final class PoissonTail {
    private PoissonTail() {}

    /**
     * Returns the evidence, in nats, that the true mean is above {@code mean}.
     *
     * @return 0 if {@code count} is not above {@code mean}; infinity if {@code mean} is 0 and the count is positive
     */
    public static double evidenceAbove(double count, double mean) {
        if (count <= mean) {
            return 0;
        }
        return mean <= 0 ? Double.POSITIVE_INFINITY : count * Math.log(count / mean) - count + mean;
    }
}
