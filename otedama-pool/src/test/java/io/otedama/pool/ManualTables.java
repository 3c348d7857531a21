package io.otedama.pool;

import java.util.Arrays;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The tables of a page of the manual, for tests that compare them with the product. */
final class ManualTables {
    private static final Pattern CELL_END = Pattern.compile("(?<!\\\\)\\|");
    private static final Pattern TABLE = Pattern.compile("(?m)(?:^\\|.*\\R)+");
    private static final Pattern CODE = Pattern.compile("`([^`]+)`");

    private final String page;

    /**
     * @param name of a page under {@code docs}
     */
    ManualTables(String name) {
        this.page =
                SourceTree.read(SourceTree.ofRepository().root().resolve("docs").resolve(name));
    }

    /**
     * A table.
     *
     * @param rows the rows, each as a list of cells
     */
    record Table(List<String> header, List<List<String>> rows) {}

    /** Returns the page's tables in order. */
    List<Table> tables() {
        return TABLE.matcher(page)
                .results()
                .map(table -> rows(table.group()).toList())
                .map(lines -> new Table(lines.get(0), lines.subList(2, lines.size())))
                .toList();
    }

    /** Returns the cells of every row of every table, including header and separator rows. */
    Stream<List<String>> rows() {
        return rows(page);
    }

    /** Returns the rows between a heading and the next one. */
    Stream<List<String>> rowsBelow(String heading) {
        int start = page.indexOf("\n## " + heading + "\n");
        if (start < 0) {
            throw new AssertionError("there is no heading '" + heading + "'");
        }
        int end = page.indexOf("\n## ", start + 1);
        return rows(page.substring(start, end < 0 ? page.length() : end));
    }

    private static Stream<List<String>> rows(String text) {
        return text.lines()
                .filter(line -> line.startsWith("|"))
                .map(line -> Arrays.stream(CELL_END.split(line.substring(1), -1))
                        .map(String::strip)
                        .toList());
    }

    /** Returns the code spans in a cell. */
    static List<String> code(String cell) {
        return CODE.matcher(cell)
                .results()
                .map((MatchResult found) -> found.group(1))
                .toList();
    }
}
