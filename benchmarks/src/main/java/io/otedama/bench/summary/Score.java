package io.otedama.bench.summary;

import static io.otedama.bench.summary.Summary.format;

/**
 * A JMH score, or the ratio of two.
 *
 * @param error half the width of its 99.9 % confidence interval; NaN if there were too few iterations
 */
record Score(double value, double error) {
    /** The relative errors of independent measurements add in quadrature. */
    Score dividedBy(Score other) {
        double ratio = value / other.value;
        return new Score(ratio, ratio * Math.hypot(error / value, other.error / other.value));
    }

    /** Returns the text of a ratio, such as {@code 1.37 ± 0.05 ×}. */
    String times() {
        return Double.isNaN(error) ? format("%.2f ×", value) : format("%.2f ± %.2f ×", value, error);
    }
}
