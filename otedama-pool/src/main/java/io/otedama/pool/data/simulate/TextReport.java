package io.otedama.pool.data.simulate;

import io.otedama.pool.console.TextTable;
import io.otedama.pool.data.simulate.Document.Section;
import java.util.ArrayList;
import java.util.List;

/** Shows a {@link Document} as tables for a terminal. */
final class TextReport {
    private TextReport() {}

    static List<String> lines(Document document) {
        List<String> lines = new ArrayList<>(document.summary());
        for (Section section : document.sections()) {
            TextTable table = new TextTable(section.headings().toArray(String[]::new));
            section.rows()
                    .forEach(row -> table.row(row.stream()
                            .map(cell -> (cell.value() + " " + cell.interval()).strip())
                            .toArray()));
            lines.addAll(List.of("", section.title()));
            lines.addAll(table.lines());
        }
        document.notes().forEach(note -> lines.addAll(List.of("", "Note: " + note)));
        return lines;
    }
}
