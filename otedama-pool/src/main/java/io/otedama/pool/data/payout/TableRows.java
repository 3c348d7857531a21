package io.otedama.pool.data.payout;

import de.siegmar.fastcsv.reader.CommentStrategy;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.CsvRecord;
import de.siegmar.fastcsv.reader.CsvRecordHandler;
import de.siegmar.fastcsv.reader.FieldModifier;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Splits a text file into rows as a spreadsheet does: a quoted cell is one cell, whatever line breaks it contains. The
 * delimiter is detected by trying each candidate and choosing the one that splits the most lines into several cells.
 */
final class TableRows {
    private static final List<Character> DELIMITERS = List.of('\t', ';', '|', ',');
    /** Appended as a last line. If it does not come back as a row, a quote was left open. */
    private static final String END = "end";

    private static final Pattern QUOTES = Pattern.compile("[\"\u201c\u201d\uff02]");
    private static final Pattern LINE_BREAK = Pattern.compile("\\R");

    /** Keeps a quoted cell quoted, and leaves nothing inside that could end the cell or the row. */
    private static final FieldModifier ON_ONE_LINE = new FieldModifier() {
        @Override
        public String modify(long line, int index, boolean quoted, String cell) {
            String flat = LINE_BREAK.matcher(cell).replaceAll(" ");
            return quoted ? '"' + QUOTES.matcher(flat).replaceAll("") + '"' : flat;
        }
    };

    private TableRows() {}

    /**
     * One row of the file.
     *
     * @param line where it starts, counted from 1
     * @param text without line breaks
     * @param isCutOff whether it has a quote that is never closed, and so swallowed the rest of the file
     */
    record Row(int line, String text, boolean isCutOff) {}

    /**
     * The result of splitting the file with one candidate delimiter: the rows, and the number of lines that belong to
     * rows with more than one cell.
     */
    private record Reading(List<Row> rows, int tableLines) {}

    static List<Row> of(String text) {
        List<String> lines = text.lines().toList();
        if (text.indexOf('"') < 0) {
            return IntStream.range(0, lines.size())
                    .mapToObj(i -> new Row(i + 1, lines.get(i), false))
                    .toList();
        }
        Reading best = DELIMITERS.stream()
                .map(delimiter -> read(lines, delimiter))
                .min(Comparator.comparingInt((Reading reading) -> -reading.tableLines)
                        .thenComparingInt(reading -> reading.rows.size()))
                .orElseThrow();
        return (best.tableLines > 0 ? best : read(lines, ' ')).rows;
    }

    /** The caller has bounded the file, so the parser needs no limits of its own. */
    private static Reading read(List<String> lines, char delimiter) {
        List<CsvRecord> records = CsvReader.builder()
                .fieldSeparator(delimiter)
                .maxBufferSize(Integer.MAX_VALUE - 8)
                .commentStrategy(CommentStrategy.READ)
                .skipEmptyLines(false)
                .allowExtraFields(true)
                .allowMissingFields(true)
                .allowExtraCharsAfterClosingQuote(true)
                .build(
                        CsvRecordHandler.of(handler -> handler.fieldModifier(ON_ONE_LINE)
                                .maxFields(Integer.MAX_VALUE)
                                .maxRecordSize(Integer.MAX_VALUE)
                                .maxFieldSize(Integer.MAX_VALUE)),
                        prepared(lines, delimiter))
                .stream()
                .toList();
        List<Row> rows = new ArrayList<>();
        int tableLines = 0;
        for (int i = 0; i < records.size(); i++) {
            CsvRecord record = records.get(i);
            int first = (int) record.getStartingLineNumber();
            if (first > lines.size()) {
                break;
            }
            boolean isCutOff = i == records.size() - 1;
            int end = isCutOff ? lines.size() + 1 : (int) records.get(i + 1).getStartingLineNumber();
            String text = end == first + 1
                    ? lines.get(first - 1)
                    : String.join(String.valueOf(delimiter), record.getFields());
            rows.add(new Row(first, text, isCutOff));
            tableLines += record.getFieldCount() > 1 ? end - first : 0;
        }
        return new Reading(rows, tableLines);
    }

    /** People type a space after the delimiter, which would hide the opening quote from a CSV parser. */
    private static String prepared(List<String> lines, char delimiter) {
        String text = String.join("\n", lines) + "\n" + END;
        return text.replaceAll("(?m)(^|" + Pattern.quote(String.valueOf(delimiter)) + ") {1,16}\"", "$1\"");
    }
}
