package io.otedama.pool.console;

import io.otedama.internal.Columns;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats rows as a plain-text table whose columns are as wide as their content. Not thread-safe. */
public final class TextTable {
    private final String sides;
    private final List<List<String>> rows = new ArrayList<>();

    /** @param heads the column headings; a leading {@code >} aligns the column to the right */
    public TextTable(String... heads) {
        sides = Stream.of(heads).map(head -> head.startsWith(">") ? "r" : "l").collect(Collectors.joining());
        rows.add(Stream.of(heads).map(head -> head.replaceFirst("^>", "")).toList());
    }

    public void row(Object... cells) {
        rows.add(Stream.of(cells).map(String::valueOf).toList());
    }

    /** Returns the formatted lines, without trailing spaces. */
    public List<String> lines() {
        return Columns.align(rows, sides);
    }
}
