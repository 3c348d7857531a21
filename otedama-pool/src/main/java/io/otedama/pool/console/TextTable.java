package io.otedama.pool.console;

import io.otedama.internal.Columns;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats rows as a plain-text table whose columns are as wide as their content. Not thread-safe. */
public final class TextTable {
    private final String alignments;
    private final List<List<String>> rows = new ArrayList<>();

    /** @param headings the column headings; a leading {@code >} aligns the column to the right */
    public TextTable(String... headings) {
        alignments = Stream.of(headings)
                .map(heading -> heading.startsWith(">") ? "r" : "l")
                .collect(Collectors.joining());
        rows.add(Stream.of(headings)
                .map(heading -> heading.replaceFirst("^>", ""))
                .toList());
    }

    public void row(Object... cells) {
        rows.add(Stream.of(cells).map(String::valueOf).toList());
    }

    /** Returns the formatted lines, without trailing spaces. */
    public List<String> lines() {
        return Columns.align(rows, alignments);
    }
}
