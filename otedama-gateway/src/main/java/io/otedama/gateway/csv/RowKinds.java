package io.otedama.gateway.csv;

import io.otedama.gateway.csv.CsvFile.Column;
import io.otedama.gateway.csv.CsvFile.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Tells a table's data from what people write around it. A doubtful row counts as data, so that its reader rejects it with the
 * reason.
 */
final class RowKinds {
    /** The beginning of a row such as {@code Prepared by,Jane}, or of a sentence with a comma. */
    private static final Pattern CAPTION = Pattern.compile("(?is).*([:\uff1a].*| (by|on|at|of))|(\\S++\\s++){3}.*");

    private static final Pattern ONE_WORD = Pattern.compile("(?=.*[\\p{L}\\d])(?!.*\uff1a)\\S*[^\\s:]");
    private static final Pattern FOOTER_WORD = Pattern.compile("(?i)notes?|remarks|confidential|draft|end|eof");
    private static final Pattern YEAR = Pattern.compile("20\\d\\d");
    private static final Pattern RULE = Pattern.compile("[-=_]{2,}");

    enum Kind {
        DATA,
        /** A section's heading, a repeated heading row, a statistic or a footer. */
        TEXT,
        TOTAL,
        /** A single word that stands apart from the rows above. */
        NAME_OR_TEXT
    }

    private final Row headings;
    private final Column key;
    private final List<Column> read;
    private final boolean hasNames;
    private final Predicate<Row> isCertain;

    RowKinds(Row headings, Column key, List<Column> read, boolean hasNames, Predicate<Row> isCertain) {
        this.headings = headings;
        this.key = key;
        this.read = read;
        this.hasNames = hasNames;
        this.isCertain = isCertain;
    }

    /** Returns whether a row above the heading is data, as it is after sorting a sheet together with its heading. */
    boolean isMisplaced(Row title) {
        return hasValue(title) && !hasCaption(title) && labels(title).noneMatch(RowKinds::isSummaryLabel);
    }

    /** Returns the kind of each row below the heading. */
    List<Kind> of(List<Row> rows) {
        int lastValue = rows.size() - 1;
        while (lastValue >= 0 && !hasValue(rows.get(lastValue)) && !isCertain.test(rows.get(lastValue))) {
            lastValue--;
        }
        List<Kind> kinds = new ArrayList<>(rows.size());
        boolean followsTotal = false;
        for (int i = 0; i < rows.size(); i++) {
            boolean isApart = i > 0
                    && (kinds.get(i - 1) != Kind.DATA
                            || rows.get(i).line() > rows.get(i - 1).line() + 1);
            Kind kind = kindOf(rows.get(i), i, isApart);
            kinds.add(kind == Kind.NAME_OR_TEXT && followsTotal && i > lastValue ? Kind.TEXT : kind);
            followsTotal = kind == Kind.TOTAL || (followsTotal && kind != Kind.DATA);
        }
        List<Integer> words = IntStream.range(0, rows.size())
                .filter(i ->
                        kinds.get(i) == Kind.DATA && filled(rows.get(i)).count() == 1 && !isCertain.test(rows.get(i)))
                .boxed()
                .toList();
        if (mayHeadSections(words, rows)) {
            words.forEach(i -> kinds.set(i, Kind.NAME_OR_TEXT));
        }
        return kinds;
    }

    /** The captions of sections begin in the first row, and each has data below it. In a narrow table, many names stand alone. */
    private boolean mayHeadSections(List<Integer> words, List<Row> rows) {
        return read.size() > 2
                && words.size() > 1
                && words.get(0) == 0
                && words.stream().allMatch(i -> i + 1 < rows.size() && hasValue(rows.get(i + 1)));
    }

    private Kind kindOf(Row row, int rowsAbove, boolean isApart) {
        boolean repeatsHeadings =
                read.stream().allMatch(column -> row.cell(column).equalsIgnoreCase(headings.cell(column)));
        if (filled(row).allMatch(RULE.asMatchPredicate()) && others(row).anyMatch(RULE.asMatchPredicate())) {
            return Kind.TEXT;
        }
        if (isCertain.test(row) && !(repeatsHeadings && read.size() > 1)) {
            return Kind.DATA;
        }
        if (repeatsHeadings) {
            return Kind.TEXT;
        }
        if (others(row).anyMatch(CellText::isSetting)) {
            return Kind.DATA;
        }
        if (labels(row).anyMatch(CellText::isStatisticLabel)) {
            return Kind.TEXT;
        }
        if (labels(row).anyMatch(CellText::isTotalLabel) || (rowsAbove > 1 && hasOnlyAmounts(row))) {
            return Kind.TOTAL;
        }
        return hasValue(row) && !row.cell(key).endsWith(":") ? Kind.DATA : kindOfText(row, isApart);
    }

    private Kind kindOfText(Row row, boolean isApart) {
        boolean isAlone = filled(row).count() == 1;
        if (isAlone && FOOTER_WORD.matcher(row.cell(key)).matches()) {
            return Kind.TEXT;
        }
        if (hasNames && ONE_WORD.matcher(row.cell(key)).matches() && !CellText.isDate(row.cell(key))) {
            if (isAlone) {
                return isApart && read.size() > 1 ? Kind.NAME_OR_TEXT : Kind.DATA;
            }
            return isApart && others(row).anyMatch(CellText::isDate) ? Kind.TEXT : Kind.DATA;
        }
        // In a list of nothing but names, a row such as "Acme Ltd" is one of them.
        return isApart || hasCaption(row) || (isAlone && read.size() > 1) ? Kind.TEXT : Kind.DATA;
    }

    private static boolean isSummaryLabel(String cell) {
        return CellText.isTotalLabel(cell) || CellText.isStatisticLabel(cell);
    }

    private boolean hasOnlyAmounts(Row row) {
        return row.cell(key).isEmpty()
                && hasValue(row)
                && filled(row).allMatch(cell -> CellText.isNumber(cell) && !cell.endsWith("%"));
    }

    /** An unquoted comma splits the year off a date such as Jan 2, 2027. */
    private boolean hasValue(Row row) {
        boolean isSentence = row.cell(key).contains(" ");
        return others(row)
                .anyMatch(cell -> CellText.isValue(cell)
                        && !(isSentence && YEAR.matcher(cell).matches()));
    }

    private static boolean hasCaption(Row row) {
        return filled(row).limit(1).anyMatch(cell -> CAPTION.matcher(cell).matches() && !CellText.hasAddress(cell));
    }

    /** A remark such as "total agreed" does not make a named row a total. */
    private Stream<String> labels(Row row) {
        String name = row.cell(key);
        return name.isEmpty() || CellText.isNumber(name) ? filled(row) : Stream.of(name);
    }

    private Stream<String> others(Row row) {
        return read.stream().filter(column -> !column.equals(key)).map(row::cell);
    }

    private static Stream<String> filled(Row row) {
        return row.cells().stream().filter(cell -> !cell.isEmpty());
    }
}
