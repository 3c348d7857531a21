package io.otedama.bench.curve;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.DoubleStream;

/**
 * From values to lengths along one axis.
 *
 * @param ticks values with their labels, in rising order
 * @param minorTicks values with a line but no label
 */
record Scale(DoubleUnaryOperator spacing, TreeMap<Double, String> ticks, List<Double> minorTicks) {
    private static final double TOLERANCE = 1e-9;
    private static final double MICROS_PER_MILLI = 1e3;
    private static final double MICROS_PER_SECOND = 1e6;

    /** From 0 to the first tick that is no less than {@code max}, in at most so many steps of 1, 2 or 5 times a power of ten. */
    static Scale linear(double max, int steps) {
        double rough = Math.max(max, 1e-6) / steps;
        double power = Math.pow(10, Math.floor(Math.log10(rough)));
        double step = DoubleStream.of(1, 2, 5, 10)
                .map(nice -> nice * power)
                .filter(one -> one >= rough * (1 - TOLERANCE))
                .findFirst()
                .orElseThrow();
        int decimals = (int) Math.max(0, Math.ceil(-Math.log10(step) - TOLERANCE));
        TreeMap<Double, String> ticks = new TreeMap<>();
        for (int i = 0; i <= Math.max(1, Math.ceil(max / step - TOLERANCE)); i++) {
            ticks.put(i * step, String.format(Locale.ROOT, "%,." + decimals + "f", i * step));
        }
        return new Scale(value -> value, ticks, List.of());
    }

    /** Whole decades around these durations, one as long as the next. */
    static Scale logarithmic(double minMicros, double maxMicros) {
        int first = (int) Math.floor(Math.log10(minMicros));
        int last = Math.max(first + 1, (int) Math.ceil(Math.log10(maxMicros)));
        TreeMap<Double, String> ticks = new TreeMap<>();
        List<Double> minor = new ArrayList<>();
        for (int decade = first; decade <= last; decade++) {
            ticks.put(Math.pow(10, decade), duration(Math.pow(10, decade)));
            for (int digit = 2; digit < 10 && decade < last; digit++) {
                minor.add(digit * Math.pow(10, decade));
            }
        }
        return new Scale(Math::log10, ticks, minor);
    }

    /** Where a value lies: 0 at the beginning of the axis, 1 at its end; beyond when the value is. */
    double at(double value) {
        double begin = spacing.applyAsDouble(ticks.firstKey());
        return (spacing.applyAsDouble(value) - begin) / (spacing.applyAsDouble(ticks.lastKey()) - begin);
    }

    /** In the unit that people would choose, with two digits at least: {@code 85 µs}, {@code 1.2 ms}. */
    static String duration(double micros) {
        if (micros >= MICROS_PER_SECOND) {
            return number(micros / MICROS_PER_SECOND) + " s";
        }
        return micros >= MICROS_PER_MILLI ? number(micros / MICROS_PER_MILLI) + " ms" : number(micros) + " µs";
    }

    private static String number(double value) {
        return String.format(Locale.ROOT, value < 10 ? "%.1f" : "%,.0f", value).replaceFirst("\\.0$", "");
    }
}
