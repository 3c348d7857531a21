package io.otedama.gateway.csv;

import io.otedama.gateway.csv.CsvFile.Row;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * How {@link CsvFile} finds one kind of table among the titles, totals and footers of a file. Headings are tested in lower case and
 * without their unit.
 *
 * @param isKey matches the heading of the column that every row fills
 * @param isRead matches the heading of each column that is read, including the key
 * @param hasNames whether the key is a name, so that any word could be one
 * @param certainRows given the file's columns, returns a test for the rows that are data, whatever they look like
 */
public record TableLayout(
        Predicate<String> isKey,
        Predicate<String> isRead,
        boolean hasNames,
        Function<CsvFile, Predicate<Row>> certainRows) {}
