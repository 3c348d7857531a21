package io.otedama.internal;

import java.util.List;

/** Formats rows of text as a table with aligned columns, for console output. */
public final class Columns {
    private Columns() {}

    /**
     * Formats the rows.
     *
     * @param alignments one letter per column: {@code l} to align left, {@code r} to align right
     */
    public static List<String> align(List<List<String>> rows, String alignments) {
        StringBuilder format = new StringBuilder();
        for (int i = 0; i < alignments.length(); i++) {
            int column = i;
            int width = rows.stream().mapToInt(row -> row.get(column).length()).reduce(1, Math::max);
            format.append(alignments.charAt(i) == 'l' ? "%-" : "%")
                    .append(width)
                    .append("s  ");
        }
        return rows.stream()
                .map(row -> format.toString().formatted(row.toArray()).stripTrailing())
                .toList();
    }
}
