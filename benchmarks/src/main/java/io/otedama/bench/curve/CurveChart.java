package io.otedama.bench.curve;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.function.DoubleUnaryOperator;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/**
 * Draws a saturation curve as a self-contained SVG, without scripts or external resources. It has a light background so
 * that it is legible on dark pages. Not thread-safe.
 *
 * <p>The picture starts with a title, the test setup, the results at half of the maximum throughput, and a legend.
 * Two charts follow: latency on a logarithmic scale, and busy CPU cores on a linear scale. Both have the offered
 * shares per second on the horizontal axis, with a vertical line at the maximum throughput. The last line names the
 * host and the date.
 */
final class CurveChart {
    private static final double WIDTH = 960;
    private static final double HEIGHT = 640;
    private static final double LEFT = 88;
    private static final double PLOT_WIDTH = WIDTH - LEFT - 40;
    private static final double LATENCY_TOP = 134;
    private static final double LATENCY_HEIGHT = 288;
    private static final double CORES_TOP = 446;
    private static final double CORES_HEIGHT = 98;
    private static final double LEGEND_LINE = 34;
    private static final int RATE_TICKS = 10;
    private static final int CORE_TICKS = 4;

    /** The maximum title length in the large font, and in the small font. */
    private static final int LARGE_TITLE_MAX_CHARS = 60;

    private static final int TITLE_MAX_CHARS = 88;

    private static final String FONTS = "system-ui, 'Segoe UI', Helvetica, Arial, sans-serif";
    private static final String LABEL = "font-size='12' fill='#4a4f57'";
    private static final String NAME = "font-size='13' fill='#24292f'";
    private static final String GRID = "stroke='#d8dce1'";
    private static final String SATURATION = "stroke='#1f2328' stroke-width='1.4' stroke-dasharray='2 4'";

    /** Marker shapes, centered on the origin. */
    private static final String CIRCLE = "circle r='4'";

    private static final String SQUARE = "rect x='-4' y='-4' width='8' height='8'";
    private static final String TRIANGLE = "polygon points='0,-5 5,4 -5,4'";

    /** The series use a colour-blind-safe palette, and markers that differ even without colour. */
    private static final Series P50 = new Series("p50", "/latencyMicros/p50", "#0072b2", "none", CIRCLE);

    private static final Series P99 = new Series("p99", "/latencyMicros/p99", "#d55e00", "none", SQUARE);
    private static final Series P999 = new Series("p99.9", "/latencyMicros/p999", "#8e2a8b", "none", TRIANGLE);
    private static final Series SERVER = new Series("server", "/serverCores", "#00795b", "none", CIRCLE);
    private static final Series GENERATOR = new Series("load generator", "/generatorCores", "#6e7781", "5 4", SQUARE);

    private final StringBuilder svg = new StringBuilder();
    private final Curve curve;
    private final Scale rates;

    /**
     * One line of the chart.
     *
     * @param pointer JSON pointer to its value within a step
     */
    private record Series(String label, String pointer, String colour, String dashes, String marker) {
        String style() {
            return "stroke='" + colour + "' stroke-width='2' stroke-linejoin='round' stroke-dasharray='" + dashes + "'";
        }
    }

    private CurveChart(Curve curve) {
        this.curve = curve;
        double maxRate =
                curve.steps().stream().mapToDouble(Curve.Step::offered).reduce(curve.saturationRate(), Math::max);
        this.rates = Scale.linear(maxRate, RATE_TICKS);
    }

    /** Returns the SVG document for a curve. */
    static String of(Curve curve) {
        return new CurveChart(curve).draw();
    }

    private String draw() {
        String title = curve.title();
        add(
                "<svg xmlns='http://www.w3.org/2000/svg' width='%1$s' height='%2$s' viewBox='0 0 %1$s %2$s' role='img' font-family='%3$s'>",
                WIDTH, HEIGHT, FONTS);
        add("<title>%s</title>", title);
        add(
                "<rect x='0.5' y='0.5' width='%s' height='%s' rx='8' fill='#fff' stroke='#d0d7de'/>",
                WIDTH - 1, HEIGHT - 1);
        String style = "font-weight='600' fill='#1f2328' font-size='"
                + (title.length() > LARGE_TITLE_MAX_CHARS ? 14 : 20) + "'";
        text(
                LEFT,
                38,
                "start",
                style,
                title.length() <= TITLE_MAX_CHARS ? title : title.substring(0, TITLE_MAX_CHARS - 1) + "…");
        text(LEFT, 60, "start", NAME, curve.setup());
        curve.steps().stream()
                .filter(step -> step.at("/percentOfSaturation") == 50)
                .forEach(this::drawHalfLoadSummary);
        drawLegend();
        drawPanels();
        text(LEFT, HEIGHT - 34, "start", LABEL, curve.hostDescription());
        text(LEFT, HEIGHT - 16, "start", LABEL, curve.measurementDescription());
        return svg + "</svg>\n";
    }

    private void drawHalfLoadSummary(Curve.Step half) {
        String latencies = Stream.of(P50, P99, P999)
                .map(series -> series.label + " " + Scale.duration(half.at(series.pointer)))
                .collect(Collectors.joining(", "));
        double micros = half.at("/serverCpuMicrosPerShare");
        String cost = String.format(Locale.ROOT, ", %.1f µs of the server's CPU time per share", micros);
        text(LEFT, 80, "start", NAME, "At half of saturation: " + latencies + (Double.isNaN(micros) ? "" : cost));
    }

    private void drawLegend() {
        double x = LEFT;
        double y = LATENCY_TOP - 24;
        for (Series series : List.of(P50, P99, P999)) {
            x = legend(series, x, y);
        }
        if (!curve.steps().stream().allMatch(Curve.Step::keptUp)) {
            marker(CIRCLE, "#1f2328", x + 5, y, false);
            text(x + 16, y + 4, "start", NAME, "hollow: accepted less than it was offered");
            x += 300;
        }
        line(x, y, x + LEGEND_LINE, y, SATURATION);
        text(
                x + 41,
                y + 4,
                "start",
                NAME,
                String.format(Locale.ROOT, "saturated: %,.0f shares/s", curve.saturationRate()));
    }

    /** Draws a legend entry. Returns the x position of the next one, leaving room for wide fonts. */
    private double legend(Series series, double x, double y) {
        line(x, y, x + LEGEND_LINE, y, series.style());
        marker(series.marker, series.colour, x + LEGEND_LINE / 2, y, true);
        text(x + 41, y + 4, "start", NAME, series.label);
        return x + 67 + 7 * series.label.length();
    }

    private void drawPanels() {
        Scale micros = Scale.logarithmic(
                values(P50, P99, P999).min().orElse(1),
                values(P50, P99, P999).max().orElse(1));
        DoubleUnaryOperator latency =
                panel(LATENCY_TOP, LATENCY_HEIGHT, micros, "latency, from scheduled send to response");
        List.of(P999, P99, P50).forEach(series -> plot(series, latency));

        Scale busy = Scale.linear(values(SERVER, GENERATOR).max().orElse(1), CORE_TICKS);
        DoubleUnaryOperator cores = panel(CORES_TOP, CORES_HEIGHT, busy, "busy cores");
        double x = LEFT + 12;
        for (Series series : List.of(GENERATOR, SERVER)) {
            x = plot(series, cores) ? legend(series, x, CORES_TOP + 16) : x;
        }
        double bottom = CORES_TOP + CORES_HEIGHT;
        rates.ticks().forEach((rate, label) -> text(xOf(rate), bottom + 18, "middle", LABEL, label));
        text(LEFT + PLOT_WIDTH / 2, bottom + 40, "middle", NAME, "shares offered per second");
    }

    private DoubleStream values(Series... allSeries) {
        return Stream.of(allSeries)
                .flatMapToDouble(series -> curve.steps().stream().mapToDouble(step -> step.at(series.pointer)))
                .filter(value -> value > 0);
    }

    private double xOf(double rate) {
        return LEFT + PLOT_WIDTH * rates.at(rate);
    }

    /**
     * Draws the grid, frame and vertical axis of a plot area. Returns the function that maps a value to its y position.
     */
    private DoubleUnaryOperator panel(double top, double height, Scale scale, String name) {
        DoubleUnaryOperator yOf = value -> top + height * (1 - scale.at(value));
        scale.minorTicks().forEach(value -> horizontalLine(yOf.applyAsDouble(value), "stroke='#f0f2f4'"));
        rates.ticks().keySet().forEach(rate -> line(xOf(rate), top, xOf(rate), top + height, GRID));
        scale.ticks().forEach((value, label) -> {
            horizontalLine(yOf.applyAsDouble(value), GRID);
            text(LEFT - 8, yOf.applyAsDouble(value) + 4, "end", LABEL, label);
        });
        add("<rect x='%s' y='%s' width='%s' height='%s' fill='none' stroke='#8b929b'/>", LEFT, top, PLOT_WIDTH, height);
        text(-(top + height / 2), LEFT - 62, "middle", NAME + " transform='rotate(-90)'", name);
        line(xOf(curve.saturationRate()), top, xOf(curve.saturationRate()), top + height, SATURATION);
        return yOf;
    }

    /** Draws a line with a marker through all steps that have a value. Returns false if none has. */
    private boolean plot(Series series, DoubleUnaryOperator yOf) {
        List<Curve.Step> steps = curve.steps().stream()
                .filter(step -> !Double.isNaN(step.at(series.pointer)))
                .toList();
        ToDoubleFunction<Curve.Step> y = step -> yOf.applyAsDouble(step.at(series.pointer));
        if (steps.isEmpty()) {
            return false;
        }
        Stream<String> corners =
                steps.stream().map(step -> number(xOf(step.offered())) + "," + number(y.applyAsDouble(step)));
        add("<polyline points='%s' " + series.style() + " fill='none'/>", corners.collect(Collectors.joining(" ")));
        for (Curve.Step step : steps) {
            marker(series.marker, series.colour, xOf(step.offered()), y.applyAsDouble(step), step.keptUp());
        }
        return true;
    }

    private void marker(String shape, String colour, double x, double y, boolean filled) {
        String style = " fill='" + (filled ? colour : "#fff") + "' stroke='" + colour + "' stroke-width='1.6'";
        add("<" + shape + " transform='translate(%s %s)'" + style + "/>", x, y);
    }

    private void horizontalLine(double y, String style) {
        line(LEFT, y, LEFT + PLOT_WIDTH, y, style);
    }

    private void line(double x1, double y1, double x2, double y2, String style) {
        add("<line x1='%s' y1='%s' x2='%s' y2='%s' " + style + "/>", x1, y1, x2, y2);
    }

    private void text(double x, double y, String anchor, String style, String content) {
        add("<text x='%s' y='%s' text-anchor='%s' " + style + ">%s</text>", x, y, anchor, content);
    }

    /** Appends an SVG element. Its values are either lengths or text, which is escaped. */
    private void add(String element, Object... values) {
        Object[] formatted = Stream.of(values)
                .map(value -> value instanceof Double length ? number(length) : escaped(value.toString()))
                .toArray();
        svg.append(element.replace('\'', '"').formatted(formatted)).append('\n');
    }

    /** Formats a length with one decimal, which is finer than any screen resolves. */
    private static String number(double value) {
        return String.format(Locale.ROOT, "%.1f", value).replaceFirst("\\.0$", "");
    }

    private static String escaped(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    }

    /**
     * Maps values to positions along one axis.
     *
     * @param ticks values with their labels, in rising order
     * @param minorTicks values with a line but no label
     */
    record Scale(DoubleUnaryOperator spacing, TreeMap<Double, String> ticks, List<Double> minorTicks) {
        private static final double TOLERANCE = 1e-9;
        private static final double MICROS_PER_MILLI = 1e3;
        private static final double MICROS_PER_SECOND = 1e6;

        /**
         * Returns a scale from 0 to the first tick at or above {@code max}, with at most {@code steps} steps of 1, 2 or
         * 5 times a power of ten.
         */
        static Scale linear(double max, int steps) {
            double rough = Math.max(max, 1e-6) / steps;
            double power = Math.pow(10, Math.floor(Math.log10(rough)));
            double step = DoubleStream.of(1, 2, 5, 10)
                    .map(nice -> nice * power)
                    .filter(candidate -> candidate >= rough * (1 - TOLERANCE))
                    .findFirst()
                    .orElseThrow();
            int decimals = (int) Math.max(0, Math.ceil(-Math.log10(step) - TOLERANCE));
            TreeMap<Double, String> ticks = new TreeMap<>();
            for (int i = 0; i <= Math.max(1, Math.ceil(max / step - TOLERANCE)); i++) {
                ticks.put(i * step, String.format(Locale.ROOT, "%,." + decimals + "f", i * step));
            }
            return new Scale(value -> value, ticks, List.of());
        }

        /** Returns a logarithmic scale of whole decades that covers the given durations. */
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

        /**
         * Returns a value's relative position: 0 at the start of the axis and 1 at its end. Values outside the axis are
         * not clamped.
         */
        double at(double value) {
            double start = spacing.applyAsDouble(ticks.firstKey());
            return (spacing.applyAsDouble(value) - start) / (spacing.applyAsDouble(ticks.lastKey()) - start);
        }

        /** Formats a duration in a natural unit with at least two digits: {@code 85 µs}, {@code 1.2 ms}. */
        static String duration(double micros) {
            if (micros >= MICROS_PER_SECOND) {
                return number(micros / MICROS_PER_SECOND) + " s";
            }
            return micros >= MICROS_PER_MILLI ? number(micros / MICROS_PER_MILLI) + " ms" : number(micros) + " µs";
        }

        private static String number(double value) {
            return String.format(Locale.ROOT, value < 10 ? "%.1f" : "%,.0f", value)
                    .replaceFirst("\\.0$", "");
        }
    }
}
