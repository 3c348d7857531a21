package io.otedama.security.detect;

import io.otedama.annotation.Internal;

/**
 * The stopping bounds of a sequential probability ratio test (SPRT), in nats.
 *
 * <p>The test accepts the alternative hypothesis when the log-likelihood ratio reaches {@code upper}, accepts the null
 * hypothesis when it falls to {@code lower}, and otherwise takes another observation. For the error probabilities alpha
 * and beta, Wald's bounds are {@code upper = ln((1 - beta) / alpha)} and {@code lower = ln(beta / (1 - alpha))}.
 *
 * <p>See Wald, "Sequential Tests of Statistical Hypotheses" (1945) and "Sequential Analysis" (1947), chapter 3. A test
 * that restarts whenever it reaches a lower bound of 0 is Page's CUSUM ("Continuous Inspection Schemes", 1954).
 *
 * @param upper above 0
 * @param lower not above 0
 */
@Internal
public record SprtBounds(double upper, double lower) {
    public SprtBounds {
        if (!(upper > 0 && lower <= 0)) {
            throw new IllegalArgumentException(
                    "the sequential test's lower and upper bounds must enclose 0, found " + lower + " and " + upper);
        }
    }

    /**
     * Returns Wald's bounds.
     *
     * @param alpha the probability of rejecting a true null hypothesis
     * @param beta the probability of rejecting a true alternative hypothesis
     */
    public static SprtBounds wald(double alpha, double beta) {
        if (!(alpha > 0 && beta > 0 && alpha + beta < 1)) {
            throw new IllegalArgumentException(
                    "alpha " + alpha + " and beta " + beta + " must be positive and add up to less than 1");
        }
        return new SprtBounds(Math.log((1 - beta) / alpha), Math.log(beta / (1 - alpha)));
    }

    /**
     * Returns Page's bounds for {@link WithholdingTest}: ln(1 + alternatives * expectedBlocks) and 0. That class
     * explains why honest mining then averages at least {@code expectedBlocks} expected blocks between false alarms.
     *
     * @param expectedBlocks the minimum mean number of expected blocks between two false alarms
     * @param alternatives the number of alternative hypotheses tested in parallel
     */
    public static SprtBounds page(double expectedBlocks, int alternatives) {
        if (!(expectedBlocks > 0 && alternatives > 0)) {
            throw new IllegalArgumentException("expectedBlocks and alternatives must be positive, found "
                    + expectedBlocks + " and " + alternatives);
        }
        return new SprtBounds(Math.log1p(alternatives * expectedBlocks), 0);
    }
}
