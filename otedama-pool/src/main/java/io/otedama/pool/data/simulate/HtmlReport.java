package io.otedama.pool.data.simulate;

import io.otedama.pool.data.simulate.Document.Cell;
import io.otedama.pool.data.simulate.Document.Figure;
import io.otedama.pool.data.simulate.Document.Section;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;

/** Shows a {@link Document} as one HTML page, which has no scripts and loads nothing. */
final class HtmlReport {
    /** The number of colours in the style sheet. */
    private static final int COLOURS = 6;

    private final StringBuilder html = new StringBuilder();

    private HtmlReport() {}

    static String page(Document document) {
        HtmlReport report = new HtmlReport();
        report.element("h1", "", document.title());
        document.summary().forEach(sentence -> report.element("p", "", sentence));
        document.notes().forEach(note -> report.element("p", "note", note));
        document.sections().forEach(report::section);
        return """
                <!DOCTYPE html>
                <html lang="en">
                <head>
                <meta charset="utf-8">
                <meta name="viewport" content="width=device-width, initial-scale=1">
                <meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
                <title>%s</title>
                <style>
                %s</style>
                </head>
                <body>
                <main>
                %s</main>
                </body>
                </html>
                """.formatted(escape(document.title()), styleSheet(), report.html);
    }

    private static String styleSheet() {
        try (InputStream in = Objects.requireNonNull(HtmlReport.class.getResourceAsStream("report.css"))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void section(Section section) {
        html.append("<section>\n");
        element("h2", "", section.title());
        element("p", "", section.explanation());
        if (!section.figures().isEmpty()) {
            figures(section.figures());
        }
        table(section);
        html.append("</section>\n");
    }

    private void figures(List<Figure> figures) {
        PlotAxis shared = PlotAxis.covering(
                figures.stream().flatMapToDouble(figure -> figure.plot().values()));
        html.append("<div class=\"plots\">\n");
        for (Figure figure : figures) {
            html.append("<figure class=\"series-")
                    .append(figure.series() % COLOURS)
                    .append("\">");
            element("figcaption", "", figure.caption());
            html.append(figure.plot().svg(figure.caption(), shared)).append("</figure>\n");
        }
        html.append("</div>\n");
    }

    private void table(Section section) {
        List<String> classes = section.headings().stream()
                .map(heading -> heading.startsWith(">") ? "number" : "")
                .toList();
        // It can be focused, so that it can be scrolled with the keyboard on a narrow screen.
        html.append("<div class=\"table\" tabindex=\"0\" role=\"region\" aria-label=\"")
                .append(escape(section.title()))
                .append("\"><table>\n<thead><tr>");
        for (int column = 0; column < classes.size(); column++) {
            element("th", classes.get(column), section.headings().get(column).replaceFirst("^>", ""));
        }
        html.append("</tr></thead>\n<tbody>\n");
        for (List<Cell> row : section.rows()) {
            html.append("<tr>");
            for (int column = 0; column < classes.size(); column++) {
                cell(classes.get(column), row.get(column));
            }
            html.append("</tr>\n");
        }
        html.append("</tbody></table></div>\n");
    }

    private void cell(String cssClass, Cell cell) {
        open("td", cssClass).append(escape(cell.value()));
        if (!cell.interval().isEmpty()) {
            html.append(' ');
            element("span", "interval", cell.interval());
        }
        html.append("</td>");
    }

    private void element(String tag, String cssClass, String text) {
        open(tag, cssClass).append(escape(text)).append("</").append(tag).append('>');
    }

    private StringBuilder open(String tag, String cssClass) {
        return html.append('<')
                .append(tag)
                .append(cssClass.isEmpty() ? "" : " class=\"" + cssClass + '"')
                .append('>');
    }

    /** Returns text for an element or a double-quoted attribute. */
    static String escape(String text) {
        return text.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;");
    }
}
