package io.otedama.simulator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The expected values are those of statistical tables. */
class StatisticsTest {
    private static double[] oneTo(int last) {
        return IntStream.rangeClosed(1, last).asDoubleStream().toArray();
    }

    @Test
    void meanHasStudentsInterval() {
        Estimate mean = Statistics.mean(oneTo(10), List.of());

        assertThat(mean.value()).isEqualTo(5.5);
        assertThat(mean.high() - mean.value()).isCloseTo(2.262 * 3.02765 / Math.sqrt(10), within(0.001));
    }

    @Test
    void controlRemovesTheLuckThatItExplains() {
        double[] luck = {1, 2, -1, 3, 0, 1};
        double[] values = Statistics.combine(new double[] {7, 7, 7, 7, 7, 7}, 2, luck);
        double[] constant = {-1, -1, -1, -1, -1, -1};

        Estimate mean = Statistics.mean(values, List.of(constant, luck, luck));

        assertThat(mean.low()).isCloseTo(7, within(1e-9));
        assertThat(mean.high()).isCloseTo(7, within(1e-9));
    }

    /** The regression line is 1.3 + 0.9 x with a residual variance of 1.9 / 3, so its intercept has the variance 1.9 / 3 * 1.1. */
    @Test
    void controlledMeanHasTheIntervalOfARegressionsIntercept() {
        Estimate mean = Statistics.mean(new double[] {2, 3, 5, 4, 6}, List.of(oneTo(5)));

        assertThat(mean.value()).isCloseTo(1.3, within(1e-9));
        assertThat(mean.high() - mean.value()).isCloseTo(3.182 * Math.sqrt(1.9 / 3 * 1.1), within(0.03));
    }

    @Test
    void medianOfAHundredLiesBetweenThe40thAndThe61st() {
        assertThat(Statistics.quantile(oneTo(100), 0.5)).isEqualTo(new Estimate(50, 40, 61));
    }

    @Test
    void rareQuantileNeedsEnoughRuns() {
        assertThat(Statistics.quantile(oneTo(999), 0.999).value()).isInfinite();
        assertThat(Statistics.quantile(oneTo(1_000), 0.999).value()).isEqualTo(999);
        assertThat(Statistics.quantile(oneTo(3_600), 0.999).high()).isInfinite();
        assertThat(Statistics.quantile(oneTo(3_700), 0.999).high()).isEqualTo(3_700);
    }

    @Test
    void proportionHasWilsonsInterval() {
        Estimate some = Statistics.proportion(10, 100);

        assertThat(some.low()).isCloseTo(0.0552, within(0.0001));
        assertThat(some.high()).isCloseTo(0.1744, within(0.0001));
        assertThat(Statistics.proportion(0, 1_000).high()).isCloseTo(0.0038, within(0.0001));
    }
}
