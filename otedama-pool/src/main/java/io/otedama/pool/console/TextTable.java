package io.otedama.pool.console;

import io.otedama.internal.Columns;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** A table for people: columns as wide as they need to be, numbers to the right. One thread. */
public final class TextTable {

    private final List<String> heads;
    private final List<List<String>> rows = new ArrayList<>();

    /**
     * @param heads of the columns; one that begins with {@code >} is aligned to the right
     */
    public TextTable(String... heads) {
        this.heads = List.of(heads);
    }

    public void row(Object... cells) {
        List<String> row = new ArrayList<>();
        for (Object cell : cells) {
            row.add(String.valueOf(cell));
        }
        rows.add(row);
    }

    /** Without trailing spaces. */
    public List<String> lines() {
        List<List<String>> all = new ArrayList<>();
        all.add(heads.stream()
                .map(head -> isRight(head) ? head.substring(1) : head)
                .toList());
        all.addAll(rows);
        String sides = heads.stream().map(head -> isRight(head) ? "r" : "l").collect(Collectors.joining());
        return Columns.align(all, sides);
    }

    private static boolean isRight(String head) {
        return head.startsWith(">");
    }
}
