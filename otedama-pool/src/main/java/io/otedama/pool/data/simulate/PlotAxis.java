package io.otedama.pool.data.simulate;

import java.math.BigDecimal;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** A linear axis that includes zero, with ticks at round numbers. */
record PlotAxis(double min, double max, BigDecimal step) {
    private static final int MAX_INTERVALS = 5;
    private static final double MARGIN = 0.03;

    static PlotAxis covering(DoubleStream values) {
        DoubleSummaryStatistics range = DoubleStream.concat(DoubleStream.of(0), values.filter(Double::isFinite))
                .summaryStatistics();
        double span = range.getMax() > range.getMin() ? range.getMax() - range.getMin() : 1;
        int magnitude = (int) Math.floor(StrictMath.log10(span / MAX_INTERVALS));
        BigDecimal step = Stream.of(1, 2, 5, 10)
                .map(digit -> BigDecimal.valueOf(digit).scaleByPowerOfTen(magnitude))
                .filter(candidate -> candidate.doubleValue() * (MAX_INTERVALS + MARGIN) >= span)
                .findFirst()
                .orElseThrow();
        double min = range.getMin() < 0 ? range.getMin() - MARGIN * span : 0;
        return new PlotAxis(min, range.getMin() + (1 + MARGIN) * span, step);
    }

    List<BigDecimal> ticks() {
        return LongStream.rangeClosed(
                        (long) Math.ceil(min / step.doubleValue()), (long) Math.floor(max / step.doubleValue()))
                .mapToObj(count -> step.multiply(BigDecimal.valueOf(count)).stripTrailingZeros())
                .toList();
    }

    /** Returns where a value lies between two coordinates. A value beyond the axis lies at its end. */
    double position(double value, double start, double end) {
        return start + (end - start) * (Math.max(min, Math.min(max, value)) - min) / (max - min);
    }
}
