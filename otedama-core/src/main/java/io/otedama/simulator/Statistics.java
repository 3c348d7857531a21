package io.otedama.simulator;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Estimates with 95 % confidence intervals, from one value per run. */
final class Statistics {
    /** With fewer runs in which something happens, neither a regression on it nor a normal interval can be trusted. */
    static final int MIN_EVENTS = 10;

    /** The 97.5th percentile of the standard normal distribution. */
    private static final double Z = 1.959963984540054;

    private static final double TAIL = 0.025;

    /** Differences below this fraction are rounding errors of floating point. */
    private static final double EPSILON = 1e-9;

    private Statistics() {}

    /** Returns whether at least {@link #MIN_EVENTS} of the values are positive. */
    static boolean isCommon(double[] values) {
        return countPositive(values) >= MIN_EVENTS;
    }

    static long countPositive(double[] values) {
        return Arrays.stream(values).filter(value -> value > 0).count();
    }

    /**
     * Estimates a mean. The controls are other results of the same runs whose true mean is zero, such as the pool's luck.
     * What they explain of the values is removed by regression, which narrows the interval and leaves the true mean as it is
     * (the method of control variates).
     */
    static Estimate mean(double[] values, List<double[]> controls) {
        double[] adjusted = values;
        List<double[]> used = new ArrayList<>();
        for (double[] control : controls) {
            double[] independent = control;
            for (double[] earlier : used) {
                independent = without(independent, earlier);
            }
            if (covariance(independent, independent) > EPSILON * meanSquare(control)) {
                adjusted = without(adjusted, independent);
                used.add(independent);
            }
        }
        // The slopes are estimates too, and their error counts as far as the controls' averages lie from zero.
        double leverage = used.stream()
                .mapToDouble(control -> average(control) * average(control) / covariance(control, control))
                .sum();
        return Estimate.around(average(adjusted), margin(adjusted, used.size()) * Math.sqrt(1 + leverage));
    }

    private static double[] without(double[] values, double[] control) {
        double slope = covariance(values, control) / covariance(control, control);
        return combine(values, -slope, control);
    }

    /** Estimates the ratio of two means by the delta method. The interval is infinite if the denominator is zero. */
    static Estimate ratio(double[] numerators, double[] denominators) {
        double denominator = average(denominators);
        if (denominator == 0) {
            return Estimate.around(0, Double.POSITIVE_INFINITY);
        }
        double ratio = average(numerators) / denominator;
        return Estimate.around(ratio, margin(combine(numerators, -ratio, denominators), 0) / Math.abs(denominator));
    }

    /** Estimates a quantile, with an interval of two order statistics that holds for any distribution. */
    static Estimate quantile(double[] values, double probability) {
        double[] sorted = values.clone();
        Arrays.sort(sorted);
        int runs = sorted.length;
        double low = Double.NEGATIVE_INFINITY;
        double high = Double.POSITIVE_INFINITY;
        // The number of runs below the true quantile is binomial.
        double logChance = runs * StrictMath.log1p(-probability);
        double odds = probability / (1 - probability);
        double cumulative = 0;
        for (int below = 0; below < runs; below++) {
            cumulative += StrictMath.exp(logChance);
            if (cumulative <= TAIL) {
                low = sorted[below];
            } else if (cumulative >= 1 - TAIL) {
                high = sorted[below];
                break;
            }
            logChance += StrictMath.log(odds * (runs - below) / (below + 1));
        }
        boolean isBeyondTheRuns = runs * (1 - probability) < 1 - EPSILON;
        return new Estimate(isBeyondTheRuns ? Double.POSITIVE_INFINITY : ofSorted(sorted, probability), low, high);
    }

    /** Returns the smallest value that this fraction of the values do not exceed. */
    static double ofSorted(double[] sorted, double probability) {
        return sorted[Math.max(0, (int) Math.ceil(sorted.length * probability - EPSILON) - 1)];
    }

    /** Estimates a probability, with Wilson's score interval. */
    static Estimate proportion(long hits, int runs) {
        double part = (double) hits / runs;
        double weight = Z * Z / runs;
        double centre = (part + weight / 2) / (1 + weight);
        double margin = Z * Math.sqrt(part * (1 - part) / runs + weight / (4.0 * runs)) / (1 + weight);
        return new Estimate(part, hits == 0 ? 0 : centre - margin, hits == runs ? 1 : centre + margin);
    }

    static Spread spread(double[] values, List<double[]> controls) {
        return new Spread(mean(values, controls), quantile(values, 0.05), quantile(values, 0.95));
    }

    /** Returns {@code first + factor * second}, element by element. */
    static double[] combine(double[] first, double factor, double[] second) {
        double[] result = new double[first.length];
        Arrays.setAll(result, run -> first[run] + factor * second[run]);
        return result;
    }

    static double average(double[] values) {
        double sum = 0;
        for (double value : values) {
            sum += value;
        }
        return sum / values.length;
    }

    private static double meanSquare(double[] values) {
        return average(Arrays.stream(values).map(value -> value * value).toArray());
    }

    private static double covariance(double[] first, double[] second) {
        double firstMean = average(first);
        double secondMean = average(second);
        double sum = 0;
        for (int run = 0; run < first.length; run++) {
            sum += (first[run] - firstMean) * (second[run] - secondMean);
        }
        return sum / first.length;
    }

    /** @param fitted the number of slopes that were fitted to the values */
    private static double margin(double[] values, int fitted) {
        int degreesOfFreedom = values.length - 1 - fitted;
        return studentT(degreesOfFreedom) * Math.sqrt(covariance(values, values) / degreesOfFreedom);
    }

    /** The 97.5th percentile of Student's t distribution (Abramowitz and Stegun, 26.7.5). */
    static double studentT(int degreesOfFreedom) {
        double square = Z * Z;
        double first = (square + 1) * Z / 4;
        double second = ((5 * square + 16) * square + 3) * Z / 96;
        double third = (((3 * square + 19) * square + 17) * square - 15) * Z / 384;
        return Z + (first + (second + third / degreesOfFreedom) / degreesOfFreedom) / degreesOfFreedom;
    }
}
