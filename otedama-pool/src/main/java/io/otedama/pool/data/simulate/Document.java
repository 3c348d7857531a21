package io.otedama.pool.data.simulate;

import java.util.List;

/**
 * A report, ready to be shown as text or as a page. All its texts are plain, and may come from a user.
 *
 * @param summary the sentences that say what was simulated
 * @param notes the sentences that say what limits the results
 */
record Document(String title, List<String> summary, List<Section> sections, List<String> notes) {
    /**
     * One table with its plots. The text form shows only the title and the table.
     *
     * @param headings a leading {@code >} marks a column of numbers; the table is left out if there are none
     */
    record Section(
            String title, String explanation, List<String> headings, List<List<Cell>> rows, List<Figure> figures) {}

    /** @param interval the confidence interval as text; empty if there is none, or it is too narrow to show */
    record Cell(String value, String interval) {
        static Cell of(String value) {
            return new Cell(value, "");
        }
    }

    /** @param series the index of the scheme that it shows, which selects its colour */
    record Figure(String caption, int series, SvgPlot plot) {}
}
