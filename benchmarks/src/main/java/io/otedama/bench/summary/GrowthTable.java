package io.otedama.bench.summary;

import static io.otedama.bench.summary.Summary.format;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** A table of the step {@code growth}, with a column for each age at which the pool was measured. */
final class GrowthTable {
    static final GrowthTable SIZES =
            new GrowthTable("%,.0f MiB", new Row("journal", "journal, MiB"), new Row("`store.db`", "store, MiB"));
    static final GrowthTable COMMANDS = new GrowthTable(
            "%.1f s",
            new Row("start until miners connect", "start until listening, s"),
            new Row("`ledger show`", "ledger show, s"),
            new Row("`ledger explain`", "ledger explain, s"),
            new Row("`ledger verify`", "ledger verify, s"),
            new Row("`journal tail`", "journal tail, s"),
            new Row("`backup`, repeated", "backup, s"));
    static final GrowthTable BACKUP = new GrowthTable(
            "%,.0f",
            new Row("size of an encrypted backup, MiB", "continuous backup, MiB"),
            new Row("first upload, during which payouts wait, s", "start until continuously backed up, s"),
            new Row("`restore`, s", "restore, s"));

    private record Row(String description, String key) {}

    private final String cellFormat;
    private final List<Row> rows;

    private GrowthTable(String cellFormat, Row... rows) {
        this.cellFormat = cellFormat;
        this.rows = List.of(rows);
    }

    /** Returns the table; empty if the results have none of its figures. */
    Optional<String> of(Results results) {
        SortedMap<Long, Map<String, Double>> ages =
                figuresByDay(results.directory().resolve("growth.txt"));
        ages.values().removeIf(figures -> rows.stream().allMatch(row -> figures.getOrDefault(row.key(), 0.0) == 0));
        if (ages.isEmpty()) {
            return Optional.empty();
        }
        StringBuilder table = new StringBuilder("| |");
        ages.keySet().forEach(day -> table.append(day == 0 ? " new |" : " after day " + day + " |"));
        table.append("\n|---|").append("---:|".repeat(ages.size())).append('\n');
        for (Row row : rows) {
            table.append("| ").append(row.description()).append(" |");
            for (Map<String, Double> figures : ages.values()) {
                Double figure = figures.get(row.key());
                table.append(figure == null ? " |" : " " + format(cellFormat, figure) + " |");
            }
            table.append('\n');
        }
        return Optional.of(table.toString());
    }

    /** Each line has a key and a number. One that starts with {@code ==} gives the age for the lines after it. */
    private static SortedMap<Long, Map<String, Double>> figuresByDay(Path file) {
        SortedMap<Long, Map<String, Double>> ages = new TreeMap<>();
        long day = 0;
        for (String line : lines(file)) {
            int lastSpace = line.lastIndexOf(' ');
            double number = Double.parseDouble(line.substring(lastSpace + 1));
            if (line.startsWith("==")) {
                day = Math.round(number);
            } else {
                ages.computeIfAbsent(day, first -> new HashMap<>())
                        .put(line.substring(0, lastSpace).strip(), number);
            }
        }
        return ages;
    }

    private static List<String> lines(Path file) {
        try {
            return Files.exists(file) ? Files.readAllLines(file) : List.of();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
