package io.otedama.pool.data.simulate;

import static io.otedama.pool.data.simulate.HtmlReport.escape;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;

/**
 * A small plot of values with a range around each: either a curve with a band, or labelled rows with a dot and a bar. Its colours
 * come from the page's style sheet. Not thread-safe.
 */
final class SvgPlot {
    private static final int WIDTH = 360;
    private static final int RIGHT = WIDTH - 10;
    private static final int TOP = 22;
    private static final int CURVE_LEFT = 48;
    private static final int CURVE_BOTTOM = 190;
    private static final int ROWS_LEFT = 96;
    private static final int ROW_HEIGHT = 26;
    private static final int BAR_HEIGHT = 14;
    private static final int TEXT_GAP = 6;
    private static final int LINE_HEIGHT = 16;

    /** Lowers a text so that its middle is at its coordinate. */
    private static final int HALF_TEXT = 4;

    private static final int MAX_ROWS = 12;
    private static final int MAX_LABEL_CHARS = 13;

    private final String xTitle;
    private final String yTitle;
    private final List<Point> points;

    /** One for each point; empty for a curve. */
    private final List<String> rowLabels = new ArrayList<>();

    private double reference = Double.NaN;

    /** @param x ignored in a row */
    record Point(double x, double low, double value, double high) {}

    private SvgPlot(String xTitle, String yTitle, List<Point> points) {
        this.xTitle = xTitle;
        this.yTitle = yTitle;
        this.points = new ArrayList<>(points);
    }

    static SvgPlot ofCurve(String xTitle, String yTitle, List<Point> points) {
        return new SvgPlot(xTitle, yTitle, points);
    }

    static SvgPlot ofRows(String valueTitle) {
        return new SvgPlot(valueTitle, "", List.of());
    }

    /** Adds a row, unless the plot is full. The table beside it has all of them. */
    void addRow(String label, double low, double value, double high) {
        if (points.size() < MAX_ROWS) {
            rowLabels.add(label);
            points.add(new Point(0, low, value, high));
        }
    }

    /** Adds a dashed line at a value, and returns this plot. */
    SvgPlot withReference(double value) {
        reference = value;
        return this;
    }

    /** Returns the values that the axis must cover. */
    DoubleStream values() {
        return DoubleStream.concat(
                DoubleStream.of(reference),
                points.stream().flatMapToDouble(point -> DoubleStream.of(point.low(), point.value(), point.high())));
    }

    String svg(String caption, PlotAxis values) {
        boolean isCurve = !yTitle.isEmpty();
        int bottom = isCurve ? CURVE_BOTTOM : TEXT_GAP + ROW_HEIGHT * points.size();
        int left = isCurve ? CURVE_LEFT : ROWS_LEFT;
        return format(
                "<svg viewBox=\"0 0 %d %d\" role=\"img\" aria-label=\"%s\">%s%s</svg>",
                WIDTH,
                bottom + 2 * LINE_HEIGHT + TEXT_GAP,
                escape(caption + ": " + (isCurve ? yTitle + " by " : "") + xTitle),
                isCurve ? curve(values) : rows(values, bottom),
                text((left + RIGHT) / 2.0, bottom + 2 * LINE_HEIGHT, "middle", xTitle));
    }

    private String curve(PlotAxis values) {
        PlotAxis xAxis = PlotAxis.covering(points.stream().mapToDouble(Point::x));
        StringBuilder svg = new StringBuilder(text(0, TOP - LINE_HEIGHT + TEXT_GAP, "start", yTitle));
        for (BigDecimal tick : values.ticks()) {
            double y = values.position(tick.doubleValue(), CURVE_BOTTOM, TOP);
            svg.append(line("grid", CURVE_LEFT, y, RIGHT, y))
                    .append(text(CURVE_LEFT - TEXT_GAP, y + HALF_TEXT, "end", tick.toPlainString()));
        }
        for (BigDecimal tick : xAxis.ticks()) {
            double x = xAxis.position(tick.doubleValue(), CURVE_LEFT, RIGHT);
            svg.append(text(x, CURVE_BOTTOM + LINE_HEIGHT, "middle", tick.toPlainString()));
        }
        List<Point> backwards = new ArrayList<>(points);
        Collections.reverse(backwards);
        svg.append(format(
                "<polygon class=\"band\" points=\"%s %s\"/>",
                path(points, Point::high, xAxis, values), path(backwards, Point::low, xAxis, values)));
        if (!Double.isNaN(reference)) {
            double y = values.position(reference, CURVE_BOTTOM, TOP);
            svg.append(line("reference", CURVE_LEFT, y, RIGHT, y));
        }
        return svg.append(format("<polyline class=\"line\" points=\"%s\"/>", path(points, Point::value, xAxis, values)))
                .toString();
    }

    private static String path(List<Point> points, ToDoubleFunction<Point> value, PlotAxis xAxis, PlotAxis yAxis) {
        return points.stream()
                .map(point -> format(
                        "%.1f,%.1f",
                        xAxis.position(point.x(), CURVE_LEFT, RIGHT),
                        yAxis.position(value.applyAsDouble(point), CURVE_BOTTOM, TOP)))
                .collect(Collectors.joining(" "));
    }

    private String rows(PlotAxis values, int bottom) {
        StringBuilder svg = new StringBuilder();
        for (BigDecimal tick : values.ticks()) {
            double x = values.position(tick.doubleValue(), ROWS_LEFT, RIGHT);
            svg.append(line("grid", x, TEXT_GAP, x, bottom))
                    .append(text(x, bottom + LINE_HEIGHT, "middle", tick.toPlainString()));
        }
        if (!Double.isNaN(reference)) {
            double x = values.position(reference, ROWS_LEFT, RIGHT);
            svg.append(line("reference", x, TEXT_GAP, x, bottom));
        }
        for (int row = 0; row < points.size(); row++) {
            Point point = points.get(row);
            double y = TEXT_GAP + ROW_HEIGHT * (row + 0.5);
            double start = values.position(point.low(), ROWS_LEFT, RIGHT);
            svg.append(text(ROWS_LEFT - 2 * TEXT_GAP, y + HALF_TEXT, "end", shortened(rowLabels.get(row))))
                    .append(format(
                            "<rect class=\"band\" x=\"%.1f\" y=\"%.1f\" width=\"%.1f\" height=\"%d\" rx=\"3\"/>",
                            start,
                            y - BAR_HEIGHT / 2.0,
                            values.position(point.high(), ROWS_LEFT, RIGHT) - start,
                            BAR_HEIGHT))
                    .append(format(
                            "<circle class=\"dot\" cx=\"%.1f\" cy=\"%.1f\" r=\"4\"/>",
                            values.position(point.value(), ROWS_LEFT, RIGHT), y));
        }
        return svg.toString();
    }

    /** Keeps both ends, because addresses begin alike. */
    private static String shortened(String label) {
        int[] characters = label.codePoints().toArray();
        int half = MAX_LABEL_CHARS / 2;
        return characters.length <= MAX_LABEL_CHARS
                ? label
                : new String(characters, 0, half) + '\u2026' + new String(characters, characters.length - half, half);
    }

    private static String line(String cssClass, double x1, double y1, double x2, double y2) {
        return format("<line class=\"%s\" x1=\"%.1f\" y1=\"%.1f\" x2=\"%.1f\" y2=\"%.1f\"/>", cssClass, x1, y1, x2, y2);
    }

    private static String text(double x, double y, String anchor, String text) {
        return format("<text x=\"%.1f\" y=\"%.1f\" text-anchor=\"%s\">%s</text>", x, y, anchor, escape(text));
    }

    private static String format(String pattern, Object... values) {
        return String.format(Locale.ROOT, pattern, values);
    }
}
